#include "stage8-capstone/apps/service/stages/6-mapreduce/books.h"

#include <fmt/format.h>

#include <array>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <csignal>
#include <fstream>
#include <set>
#include <stdexcept>

#include "runtime/read_file.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/hall/store_reader.h"
#include "stage8-capstone/apps/service/stages/1-sockets/collector_client.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_file.h"
#include "stage8-capstone/apps/service/stages/6-mapreduce/report.h"

namespace octet::service::app {
namespace {

/// The real work takes milliseconds, which would leave no time to kill a worker.
constexpr std::chrono::milliseconds watchable_task_time(1000);

/// A charge that is this old has had plenty of time to be logged and shipped.
constexpr Clock::duration settling_time = std::chrono::seconds(2);

/// Enough for the store to restart and elect a leader on a busy machine.
constexpr std::chrono::seconds store_timeout(30);

constexpr int ledger_attempts = 5;
constexpr std::chrono::seconds max_job_time(120);

std::string customer_lines(const Crowd::Answers& answers) {
  std::string lines;
  for (const auto& [order, answer] : answers) {
    if (answer.is_confirmed) lines += fmt::format("told {} confirmed\n", order);
    if (answer.is_sold_out) lines += fmt::format("told {} sold-out\n", order);
  }
  return lines;
}

std::string ledger_lines(const nlohmann::json& ledger, const nlohmann::json& settled) {
  std::string lines;
  for (const auto& order : ledger.items()) {
    lines += fmt::format("ledger {} {} {}\n", order.key(), order.value().get<int>(),
                         settled.contains(order.key()) ? "settled" : "recent");
  }
  return lines;
}

std::string store_lines(const StoreContents& store) {
  constexpr std::array<std::string_view, 3> holders = {"no-one", "this-order", "another-order"};

  std::string lines;
  for (const auto& [order, holder] : store.holders) {
    lines += fmt::format("store {} {}\n", order, holders.at(static_cast<std::size_t>(holder)));
  }
  for (const std::uint32_t seat : store.taken) lines += fmt::format("taken {}\n", seat);
  return lines;
}

/// Reads the files of all reduce tasks.
books::Output read_output(const std::filesystem::path& folder) {
  books::Output output;
  for (const auto& file : std::filesystem::directory_iterator(folder)) {
    if (!file.path().filename().string().starts_with("out-")) continue;

    std::ifstream lines(file.path());
    for (std::string key, value; std::getline(lines, key, '\t') && std::getline(lines, value);) {
      output.emplace(key, value);
    }
  }
  return output;
}

}  // namespace

asio::awaitable<books::Report> Books::reconcile(std::chrono::milliseconds task_time) {
  begin();
  try {
    const std::string input = co_await gather_input();
    co_await run_job(input, task_time);
    const books::Output output = read_output(folder_->path() / "output");
    books::check_output(output, input);

    const books::Report report = books::summarize(output);
    state_["isRunning"] = false;
    state_["report"] = {{"totals", report.totals}, {"sections", report.sections}};
    co_return report;
  } catch (const std::exception& problem) {
    state_["isRunning"] = false;
    state_["problem"] = problem.what();
    if (const auto* const crashed = dynamic_cast<const SolutionCrash*>(&problem)) {
      crashed_stage_ = crashed->crash.stage;
    }
    throw;
  }
}

bool Books::close() {
  const bool has_pieces =
      !fleet_.config().pieces.books.empty() && !fleet_.tier("collectors").empty();
  if (!has_pieces || is_running()) return false;

  begin();  // so that the state is right even before the coroutine has started
  asio::co_spawn(io_, reconcile(watchable_task_time), asio::detached);
  return true;
}

bool Books::kill_worker() {
  return has_workers_ && job_.signal(SIGUSR1);
}

void Books::clear() {
  folder_.reset();
  has_workers_ = false;
  crashed_stage_.reset();
  logs_.clear();
  state_ = {{"isRunning", false}};
}

std::optional<std::string> Books::timeline() const {
  if (!folder_) return std::nullopt;
  return try_read_file(folder_->path() / "output/timeline.svg");
}

/// Sales go on while we read, so the order matters. Whatever a customer has heard and whatever is
/// in the first copy of the ledger should appear in the store and in the logs, which we read later.
/// Every sale in any of these should appear in the second copy.
asio::awaitable<std::string> Books::gather_input() {
  const Crowd::Answers answers = crowd_.answers();
  const nlohmann::json settled = co_await fetch_ledger();
  co_await wait_for(settling_time);
  logs_ = co_await gather_logs();

  std::set<std::uint64_t> orders;
  for (const auto& [order, answer] : answers) orders.insert(order);
  for (const auto& charge : settled.items()) orders.insert(std::stoull(charge.key()));
  const std::vector<std::uint64_t> in_question(orders.begin(), orders.end());
  const StoreContents store = co_await read_store(io_, fleet_, in_question, store_timeout);

  const nlohmann::json ledger = co_await fetch_ledger();
  co_return logs_ + customer_lines(answers) + ledger_lines(ledger, settled) + store_lines(store);
}

asio::awaitable<nlohmann::json> Books::fetch_ledger() {
  for (int attempt = 0; attempt < ledger_attempts; ++attempt) {
    if (const auto ledger = co_await scraper_.fetch_ledger()) co_return *ledger;
    co_await wait_for(std::chrono::seconds(1));
  }
  throw std::runtime_error("the payment provider doesn't respond");
}

/// One collector may have records that another has missed, and the job skips duplicates.
asio::awaitable<std::string> Books::gather_logs() {
  std::optional<std::string> all;
  const Fleet::Servers collectors = fleet_.tier("collectors");
  for (const auto& server : collectors) {
    CollectorClient collector(server->address(), fleet_.config().secret);
    if (const auto lines = co_await collector.read(LogFile::max_bytes)) {
      all = all.value_or("") + *lines;
      if (!all->empty() && !all->ends_with('\n')) *all += '\n';  // it crashed while writing
    }
  }

  if (!all) throw std::runtime_error("no log collector (1a) responds");
  co_return *all;
}

asio::awaitable<void> Books::run_job(const std::string& input,
                                     std::chrono::milliseconds task_time) {
  // The supervisor clears this folder when it starts, whereas a killed dashboard would litter /tmp.
  const FleetConfig& config = fleet_.config();
  const auto parent =
      config.starts_servers ? config.scratch() : std::filesystem::temp_directory_path();
  create_directories(parent);
  const std::filesystem::path folder = folder_.emplace(parent).path();
  if (!(std::ofstream(folder / "input") << input << std::flush)) {
    throw std::runtime_error("cannot write " + (folder / "input").string());
  }

  const std::vector<std::string> command = {
      config.pieces.books, "--input=" + (folder / "input").string(),
      "--output=" + (folder / "output").string(), fmt::format("--task-time={}", task_time.count())};
  const auto on_message = [this](const nlohmann::json& message) {
    if (!message.contains("progress")) return;
    state_["progress"].push_back(message.at("progress"));
    has_workers_ = true;
  };
  co_await job_.run(command, max_job_time, on_message);
}

void Books::begin() {
  clear();
  state_ = {{"isRunning", true}, {"progress", {"reading the ledger, the logs and the store"}}};
}

}  // namespace octet::service::app
