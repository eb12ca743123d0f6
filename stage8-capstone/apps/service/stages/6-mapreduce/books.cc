#include "stage8-capstone/apps/service/stages/6-mapreduce/books.h"

#include <fmt/format.h>

#include <asio/co_spawn.hpp>
#include <chrono>
#include <csignal>
#include <fstream>
#include <stdexcept>

#include "runtime/read_file.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/stages/1-sockets/collector_client.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_file.h"

namespace octet::service::app {
namespace {

constexpr const char* job_name = "the books";

/// The real work takes milliseconds, which would leave no time to kill a worker.
constexpr const char* task_time_ms = "1000";

/// A charge that is this old has had plenty of time to be logged and shipped.
constexpr Clock::duration settling_time = std::chrono::seconds(2);

constexpr std::chrono::minutes max_job_time(2);
constexpr Clock::duration job_poll_interval = std::chrono::milliseconds(100);

}  // namespace

bool Books::close() {
  const bool has_pieces =
      !fleet_.config().pieces.books.empty() && !fleet_.tier("collectors").empty();
  if (!has_pieces || state_.at("isRunning") == true) return false;

  state_ = {{"isRunning", true}, {"progress", {"gathering the logs and the ledger"}}};
  asio::co_spawn(io_, run_job(), [this](const std::exception_ptr& error) {
    state_["isRunning"] = false;
    has_workers_ = false;
    process_.kill(job_name);

    try {
      if (error) std::rethrow_exception(error);
    } catch (const std::exception& problem) {
      state_["problem"] = problem.what();
    }
  });
  return true;
}

bool Books::kill_worker() {
  if (!has_workers_ || !process_.is_up(job_name)) return false;
  return kill(process_.pid(job_name), SIGUSR1) == 0;
}

std::optional<std::string> Books::timeline() const {
  if (!folder_) return std::nullopt;
  return try_read_file(folder_->path() / "output/timeline.svg");
}

asio::awaitable<void> Books::run_job() {
  const std::string input = co_await gather_input();

  // The supervisor clears its folder of logs, whereas a killed dashboard would litter /tmp.
  const FleetConfig& config = fleet_.config();
  const auto parent =
      config.starts_servers ? config.logs() : std::filesystem::temp_directory_path();
  const std::filesystem::path folder = folder_.emplace(parent).path();
  if (!(std::ofstream(folder / "input") << input << std::flush)) {
    throw std::runtime_error("cannot write " + (folder / "input").string());
  }

  has_ended_ = false;
  error_.clear();
  process_.start(job_name,
                 {config.pieces.books, "--input", folder / "input", "--output", folder / "output",
                  "--task-time", task_time_ms},
                 {.io = io_,
                  .on_line = std::bind_front(&Books::on_line, this),
                  .on_end = [this](const ExitStatus&) { has_ended_ = true; }});

  const Clock::time_point deadline = Clock::now() + max_job_time;
  while (!has_ended_ && Clock::now() < deadline) co_await wait_for(job_poll_interval);

  if (state_.contains("report")) co_return;
  if (!has_ended_) error_ = fmt::format("it hasn't finished in {} minutes", max_job_time.count());
  throw std::runtime_error("the job (6a, 6b) has failed: " + error_);
}

/// Sales go on while we read, so we fetch the ledger both before and after the logs. Every charge
/// in the first copy should appear in the logs, and every sale in the logs in the second copy.
asio::awaitable<std::string> Books::gather_input() {
  const std::optional<nlohmann::json> settled = co_await scraper_.fetch_ledger();
  co_await wait_for(settling_time);
  std::string input = co_await gather_logs();
  const std::optional<nlohmann::json> ledger = co_await scraper_.fetch_ledger();
  if (!settled || !ledger) throw std::runtime_error("the payment provider doesn't respond");

  for (const auto& order : ledger->items()) {
    input += fmt::format("ledger {} {} {}\n", order.key(), order.value().get<int>(),
                         settled->contains(order.key()) ? "settled" : "recent");
  }
  co_return input;
}

/// One collector may have records that another has missed, and the job skips duplicates.
asio::awaitable<std::string> Books::gather_logs() {
  std::optional<std::string> all;
  const Fleet::Servers collectors = fleet_.tier("collectors");
  for (const auto& server : collectors) {
    CollectorClient collector(server->address(), fleet_.config().secret);
    if (const auto lines = co_await collector.read(LogFile::max_bytes)) {
      all = all.value_or("") + *lines;
    }
  }

  if (!all) throw std::runtime_error("no log collector (1a) responds");
  co_return *all;
}

void Books::on_line(const std::string& line) {
  const auto message = nlohmann::json::parse(line, nullptr, /*allow_exceptions=*/false);
  if (message.contains("progress")) {
    state_["progress"].push_back(message.at("progress"));
    has_workers_ = true;
  } else if (message.contains("totals")) {
    state_["report"] = message;
  } else if (error_.find("/starter/") == std::string::npos) {
    error_ = line;  // a line that names one of the student's files beats any later one
  }
}

}  // namespace octet::service::app
