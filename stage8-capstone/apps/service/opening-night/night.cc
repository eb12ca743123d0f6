#include "stage8-capstone/apps/service/opening-night/night.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/experimental/awaitable_operators.hpp>
#include <cstdio>
#include <random>
#include <ranges>

#include "runtime/read_file.h"
#include "runtime/storage/replace_file.h"
#include "runtime/tcp/spawn.h"
#include "runtime/text/untrusted_text.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/dashboard/monitor.h"
#include "stage8-capstone/apps/service/opening-night/customers.h"
#include "stage8-capstone/apps/service/opening-night/receipt.h"
#include "stage8-capstone/apps/service/opening-night/verdict.h"
#include "stage8-capstone/apps/service/stages/probes.h"

namespace octet::service::app::night {
namespace {

/// The logs, the store, the books and the box office.
const std::vector<int> required_stages = {1, 4, 6, 8};

constexpr std::uint64_t max_random_seed = 9999;  // short enough to type

/// We consider the service ready once it has shown this many seat maps in a row.
constexpr int seat_maps_until_ready = 20;

// A healthy service needs a few seconds for either of these.
constexpr std::chrono::seconds max_opening_time(60);
constexpr std::chrono::seconds max_last_call_time(60);

/// Lets the servers ship their last log records before we kill them.
constexpr std::chrono::seconds shipping_time(1);

std::int64_t wall_clock_us() {
  const auto since_1970 = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::microseconds>(since_1970).count();
}

std::size_t count_confirmed(const Crowd& crowd) {
  return static_cast<std::size_t>(
      std::ranges::count_if(std::views::values(crowd.answers()), &Crowd::Answer::is_confirmed));
}

}  // namespace

Night::Night(asio::io_context& io, const Venue& venue, NightOptions options)
    : io_(io), venue_(venue), options_(std::move(options)) {
  if (venue_.fleet.was_running()) take_over();
}

Night::~Night() = default;

bool Night::open() {
  if (is_running_ || venue_.books.is_running() || !check_possible()) return false;

  record_ = std::make_unique<Record>();
  record_->command = options_.command;
  record_->seed = options_.seed.value_or(1 + std::random_device()() % max_random_seed);
  record_->length = std::chrono::seconds(options_.seconds);
  record_->opened_us = wall_clock_us();
  record_->stages = stage_jobs(venue_.fleet.config());

  is_running_ = true;
  clear();
  asio::co_spawn(io_, run(), tcp::rethrow);
  return true;
}

std::expected<void, std::string> Night::check_possible() const {
  if (!venue_.hall.can_open_new()) {
    return std::unexpected(
        "Opening night needs the store of stage 4, on servers that ./lab up 8 has started.");
  }

  for (const StageJob& job : stage_jobs(venue_.fleet.config())) {
    if (job.origin != Origin::missing || !std::ranges::contains(required_stages, job.stage))
      continue;
    return std::unexpected(
        fmt::format("Opening night needs stage {} ({}). You can borrow it with --on-reference.",
                    job.stage, job.parts));
  }
  return {};
}

void Night::clear() {
  result_ = nullptr;
  receipt_.clear();
  std::filesystem::remove(handover_file());
}

nlohmann::json Night::state() const {
  nlohmann::json state = {{"whyImpossible", check_possible().error_or("")},
                          {"seconds", options_.seconds},
                          {"progress", nullptr},
                          {"result", result_}};
  if (!is_running_) return state;

  const std::vector<Record::Incident>& incidents = record_->incidents;
  state["progress"] = {
      {"activity", activity_},
      {"elapsed", record_->samples.empty() ? 0 : record_->samples.back().time.count() / 1000},
      {"confirmed", count_confirmed(venue_.crowd)},
      {"faults", incidents.size()},
      {"latestFault", is_selling_ && !incidents.empty() ? incidents.back().description : ""}};
  return state;
}

asio::awaitable<void> Night::run() {
  try {
    co_await perform();
  } catch (const SolutionError& error) {
    record_->mistakes.insert(error.what());
  } catch (const std::exception& error) {
    record_->obstacles.insert(error.what());
  }

  note_crashes();
  finish();
}

asio::awaitable<void> Night::perform() {
  announce(fmt::format("Opening an empty hall for the night with seed {}", record_->seed));
  co_await open_doors();

  using asio::experimental::awaitable_operators::operator&&;
  is_selling_ = true;
  co_await (sell_under_faults() && watch());

  co_await wait_for(shipping_time);
  nemesis_.crash_everything();
  const Fault total_crash{.tier = "database", .begin = elapsed(), .end = elapsed()};
  note_fault(total_crash, "killed the store and the box office together");

  announce("Closing the books");
  record_->report = co_await venue_.books.reconcile(/*task_time=*/Millis(0));
  record_->logs = venue_.books.logs();
}

asio::awaitable<void> Night::open_doors() {
  venue_.crowd.set_size("none");
  venue_.books.clear();
  venue_.hall.begin_night();

  const Clock::time_point deadline = Clock::now() + max_opening_time;
  for (int seat_maps = 0; seat_maps < seat_maps_until_ready;) {
    if (Clock::now() > deadline) {
      throw std::runtime_error(fmt::format("the service hasn't served seat maps steadily in {} s",
                                           max_opening_time.count()));
    }

    const bool is_served = co_await venue_.crowd.browse();
    seat_maps = is_served ? seat_maps + 1 : 0;
    if (!is_served) co_await wait_for(Millis(100));
  }

  opened_ = Clock::now();
  record_->opened_us = wall_clock_us();
}

asio::awaitable<void> Night::sell_under_faults() {
  using asio::experimental::awaitable_operators::operator&&;
  Record& record = *record_;
  Crowd& crowd = venue_.crowd;

  announce(fmt::format("Selling seats for {} seconds while faults strike", options_.seconds));
  const Crowd::Turnout before = crowd.turnout();
  crowd.set_size("browsing");

  Customers customers(io_, crowd);
  const Nemesis::OnFault on_fault = std::bind_front(&Night::note_fault, this);
  co_await (customers.run(plan_arrivals(record.seed, record.length), opened_) &&
            nemesis_.run(plan_store_faults(record.seed, record.length), opened_, on_fault) &&
            nemesis_.run(plan_other_faults(record.seed, record.length), opened_, on_fault));

  crowd.set_size("none");
  record.visitors_due = crowd.turnout().due - before.due;
  record.visitors_missed = crowd.turnout().missed - before.missed;
  record.orders = customers.order_count();
  record.answered_during_faults = record.orders - customers.unanswered().size();

  announce("Healing all faults, and calling back the customers who got no answer");
  note_crashes();
  nemesis_.revive_all();
  co_await customers.last_call(Clock::now() + max_last_call_time);
  record.unanswered = customers.unanswered().size();
  is_selling_ = false;
}

/// Samples the crowd's experience once a second, for as long as seats are being sold.
asio::awaitable<void> Night::watch() {
  Monitor monitor;
  monitor.read("crowd", {{"entrance", venue_.crowd.requests()}}, Clock::now());

  while (is_selling_) {
    co_await wait_for(std::chrono::seconds(1));
    note_crashes();

    monitor.read("crowd", {{"entrance", venue_.crowd.requests()}}, Clock::now());
    Monitor::Stats rates = monitor.of_reporter("crowd");
    record_->samples.push_back({.time = elapsed(),
                                .offered = rates["rate"],
                                .goodput = rates["goodput"],
                                .confirmed = count_confirmed(venue_.crowd)});
  }
}

void Night::note_fault(const Fault& fault, const std::string& description) {
  record_->incidents.push_back({.begin = elapsed(),
                                .end = std::max(fault.end, elapsed()),
                                .description = description,
                                .is_in_store = fault.tier == "database",
                                .is_whole_tier = fault.victims == Victims::all});
  if (!options_.is_from_terminal) return;

  fmt::print("{:>5} s {:>4} seats   {}\n", elapsed().count() / 1000, count_confirmed(venue_.crowd),
             description);
  std::fflush(stdout);
}

/// Notes the crashes in the solution, and any process that has ended for another reason.
void Night::note_crashes() {
  const auto blame = [this](int stage, const std::string& text) {
    record_->mistakes.insert(fmt::format("stage {}: {}", stage, printable_line(text)));
  };

  for (const Crash& crash : probe_crashes()) {
    if (crash.stage) blame(*crash.stage, to_string(crash));
  }
  for (const StageJob& job : record_->stages) {
    const std::string crash = venue_.fleet.crash_in(job.stage);
    if (!crash.empty()) blame(job.stage, crash);
  }

  for (const auto& server : venue_.fleet.servers()) {
    const nlohmann::json status = venue_.scraper.status(*server);
    for (const nlohmann::json& crash : status.value("crashes", nlohmann::json::array())) {
      blame(crash.at("stage"), crash.at("text"));
    }

    const ProcessState& process = server->process;
    if (process.failure.empty() || process.crashed_stage()) continue;
    record_->obstacles.insert(
        fmt::format("a failure at {}: {}", server->name, printable_line(process.failure)));
  }
}

void Night::finish() {
  const Verdict verdict = judge(*record_);
  outcome_ = verdict.outcome;
  receipt_ = receipt_page(*record_);
  is_running_ = false;

  const std::string whereabouts = save_receipt();
  result_ = {{"outcome", name_of(verdict.outcome)},
             {"headline", verdict.headline},
             {"reasons", verdict.reasons},
             {"fileName", receipt_file_name(*record_)},
             {"whereabouts", whereabouts}};
  if (options_.is_from_terminal) {
    fmt::print("\n{}\n{}\n", receipt_text(*record_), whereabouts);
    io_.stop();
    return;
  }

  hand_over();
  venue_.crowd.set_size("none");
  venue_.books.clear();
  venue_.hall.end_night();
}

/// Returns a sentence that says where the receipt is, or an empty string if we keep no receipts.
std::string Night::save_receipt() const {
  if (options_.receipts.empty()) return "";

  const std::filesystem::path file = options_.receipts / receipt_file_name(*record_);
  try {
    create_folder(options_.receipts);
    replace_file(file, receipt_);
  } catch (const std::system_error& error) {
    return fmt::format("Your receipt is not saved: {}", error.what());
  }
  return "Your receipt is in " + proximate(file).string();
}

/// Holds the latest result for a dashboard that succeeds this one. It doesn't outlast the service,
/// whose next run might have other code.
std::filesystem::path Night::handover_file() const {
  return venue_.fleet.config().scratch() / "night.json";
}

void Night::hand_over() const try {
  const nlohmann::json latest = {{"result", result_}, {"receipt", receipt_}};
  create_folder(handover_file().parent_path());
  replace_file(handover_file(), latest.dump(-1, ' ', /*ensure_ascii=*/false,
                                            nlohmann::json::error_handler_t::replace));
} catch (const std::system_error& error) {
  fmt::print(stderr, "{}\n", error.what());
}

void Night::take_over() {
  const std::optional<std::string> text = try_read_file(handover_file());
  if (!text) return;

  const nlohmann::json latest = nlohmann::json::parse(*text);
  result_ = latest.at("result");
  latest.at("receipt").get_to(receipt_);
}

void Night::announce(const std::string& activity) {
  activity_ = activity;
  if (!options_.is_from_terminal) return;

  fmt::print("{}\n", activity);
  std::fflush(stdout);
}

Millis Night::elapsed() const {
  return std::chrono::duration_cast<Millis>(Clock::now() - opened_);
}

}  // namespace octet::service::app::night
