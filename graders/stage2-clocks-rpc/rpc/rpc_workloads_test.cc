#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"
#include "runtime/describe.h"
#include "testing/node_lists.h"

/// Random runs that also draw the number and contents of the calls, and check every limit.
namespace octet::rpc::grader {
namespace {

using grading::log_uniform;
using grading::one_in;
using grading::one_of;
using namespace std::chrono_literals;

/// Begins most bodies, followed by the call's index, so that we can recognize its requests.
constexpr std::string_view label = "call #";

/// Checks when clients send requests (2c.1, 2c.8), provided that no node is paused or slow.
class RetryChecker {
 public:
  RetryChecker(sim::World& world, const RpcRun& run, Duration retry_interval)
      : world_(world),
        run_(run),
        retry_interval_(retry_interval),
        observation_(world.observe([this](const sim::Envelope& sent) { on_message(sent); })) {}

 private:
  struct Requests {
    Duration first;
    Duration last;
    std::int64_t retries = 0;
  };

  void on_message(const sim::Envelope& sent) {
    if (sent.to != server) return;
    for (auto at = sent.bytes.find(label); at != sent.bytes.npos;
         at = sent.bytes.find(label, at + 1)) {
      const std::size_t index =
          std::strtoul(std::string(sent.bytes.substr(at + label.size(), 8)).c_str(), nullptr, 10);
      if (index < run_.calls().size()) on_request(index);
    }
  }

  void on_request(std::size_t index) {
    constexpr Duration disk_latency = 10ms;
    const CallRecord& call = run_.calls()[index];
    const Duration now = world_.now();
    Requests& requests = requests_.try_emplace(index, Requests{now, now}).first->second;
    const Duration pause = now - std::exchange(requests.last, now);
    if (pause > 0s) ++requests.retries;

    const auto expect = [&](bool holds, const Violation& instead) {
      if (holds) return;
      world_.fail("requests follow retry_interval",
                  describe("client {} sends the request for {}{} ", call.node, label, index) +
                      about_call(call) + instead);
    };
    expect(!call.end || now <= call.ended_at, "after that call has ended" + cite("2c.8"));

    // On average, retries may be a quarter more frequent than 2c.1 says. Two more are free, since a
    // disk write may hold back the first request.
    constexpr std::int64_t free_retries = 2;
    const std::int64_t max_retries =
        free_retries + 5 * (now - requests.first) / (4 * retry_interval_);
    expect(requests.retries <= max_retries,
           "more often than once per retry_interval" + cite("2c.1"));

    // Once the server has the body, a client could ask for the reply without repeating it.
    expect(pause <= max_retry_backoff * retry_interval_ + disk_latency ||
               run_.executions_of(call.what) > 0,
           "again only after more than 10 times retry_interval" + cite("2c.1"));
  }

  sim::World& world_;
  const RpcRun& run_;
  Duration retry_interval_;
  std::map<std::size_t, Requests> requests_;
  sim::Observation observation_;
};

/// Returns the smallest tag that no open call of this client has.
std::uint64_t free_tag(const RpcRun& run, NodeId client) {
  std::set<std::uint64_t> used;
  for (const std::size_t index : run.calls().open()) {
    if (run.calls()[index].node == client) used.insert(run.calls()[index].number);
  }
  std::uint64_t tag = 1;
  while (used.contains(tag)) ++tag;
  return tag;
}

/// Makes enough quick calls for the server to forget all earlier ones, and returns the size of all
/// nodes' states. Requires that there are no faults and no open calls.
std::size_t state_after_quick_calls(sim::World& world, RpcRun& run, const RpcOptions& options) {
  for (int i = 0; i < 12 && world.failure().empty(); ++i) {
    const std::size_t first = run.calls().size();
    for (const NodeId client : options.clients) run.call(client, "quick");
    run.await_calls(options.call_timeout + 2 * options.retry_interval);
    const CallRecord& call = run.calls()[first];
    EXPECT_TRUE(i == 0 || options.retry_interval < 1s ||
                call.ended_at - call.at < options.retry_interval)
        << "without faults, a call must not wait for a retry" << cite("2c.1") << about_call(call);
  }

  world.run_for(1min);
  if (!world.failure().empty()) return 0;

  std::size_t bytes = 0;
  for (const NodeId id : world.ids()) bytes += world.node(id).state().size();
  return bytes;
}

NodeId largest_node(const sim::World& world) {
  return std::ranges::max(world.ids(), {}, [&](NodeId id) {
    return world.is_up(id) ? world.node(id).state().size() : 0;
  });
}

void expect_idle_nodes_with_small_disks(sim::World& world) {
  for (const NodeId id : world.ids()) {
    const std::uint64_t before = world.handled(id);
    world.run_for(5min);
    EXPECT_TRUE(world.handled(id) == before)
        << "node " << mention(id)
        << " still gets messages or timers minutes after all calls have ended" << cite("2c.8");
    EXPECT_LE(world.durable_records(id).size(), max_durable_records)
        << "too many records on the disk of node " << mention(id) << cite("2c.5");
  }
}

/// Real code treats large values differently, above limits such as a page or a datagram. These
/// runs pay for such values by making few calls.
constexpr grading::Magnitudes large_values = {.age = 4, .burst = 2, .bytes = 300'000};

void call_with_drawn_workload(sim::World& world, bool has_large_values) {
  using enum grading::FaultKind;
  Random draws(world.seed(), "configuration");
  const std::uint64_t slowness = log_uniform(draws, 15);  // of the handler
  const grading::Magnitudes many_calls = {
      .age = slowness == 1 ? 2'000U : 500U, .burst = 60, .bytes = 1'000};
  grading::DrawnWorkload workload(world.seed(), has_large_values ? large_values : many_calls);

  const Duration retry = 100ms * static_cast<int>(log_uniform(draws, 31));
  const bool is_patient = one_in(draws, 2);  // the call timeout outlasts all faults
  const bool has_crashes = one_in(draws, 2);
  const RpcOptions options{
      .clients = grading::first_of({caller, UINT32_MAX, 1}, log_uniform(draws, 3)),
      .retry_interval = retry,
      .call_timeout = retry * (is_patient ? 10'000 : 1 + static_cast<int>(log_uniform(draws, 15))),
      .service_time =
          [&](auto, std::string_view body) {
            return body == "quick" || one_in(draws, 2)
                       ? Duration()
                       : retry * static_cast<int>(draws.below(slowness));
          },
      .result =
          [&](auto, std::string_view body) {
            return body == "quick" ? "" : workload.value(draws);
          }};

  RpcRun run(world, options);
  const RetryChecker retries(world, run, retry);
  const std::size_t state_before = state_after_quick_calls(world, run, options);

  const auto call = [&](NodeId, Random& random) {
    if (run.calls().open().size() > 4 + workload.magnitudes().burst) return;
    const NodeId client = one_of(random, options.clients);
    const std::string start =
        one_in(random, 3) ? "" : fmt::format("{}{} ", label, run.calls().size());
    run.call(client, start + workload.value(random), free_tag(run, client));
  };

  run_nemesis(world,
              {.nodes = grading::joined({server}, options.clients),
               .timeout = retry * one_of<int>(draws, {1, 1, 4}),
               .turns = 15,
               .faults = grading::all_faults_except({clock_drift, pause, slow_disk}),
               .may_crash = [=](NodeId id) { return has_crashes && id != server; },
               .workload = {call}},
              workload);

  run.await_calls(options.call_timeout + 2 * retry);
  for (const CallRecord& each : run.calls().all()) {
    if (is_patient && each.end && !std::holds_alternative<Returned>(*each.end))
      grading::fail("call_timeout outlasts the faults, so " + run.describe_missing_result(each) +
                    cite("2c.1"));
  }

  const std::size_t state_after = state_after_quick_calls(world, run, options);
  constexpr std::size_t max_growth_per_node = 1'000;  // the "few more bytes" of 2c.5
  // The server may keep the last replies to each incarnation that has crashed.
  EXPECT_TRUE(has_crashes || state_after <= state_before + max_growth_per_node * world.ids().size())
      << "all " << run.calls().size() << " calls have ended, but the nodes' states have grown from "
      << state_before << " to " << state_after << " bytes" << cite("2c.5")
      << grading::about_size(largest_node(world));
  expect_idle_nodes_with_small_disks(world);
}

/// A client that has been restarted any number of times calls at a steady rate, which can be far
/// above that of its retries, while its link to the server fails now and then.
void call_steadily(sim::World& world) {
  Random random(world.seed(), "stream");
  const RpcOptions options{.call_timeout = 1h};
  RpcRun run(world, options);
  const RetryChecker retries(world, run, options.retry_interval);
  const auto call = [&] { run.call(caller, fmt::format("{}{} ", label, run.calls().size())); };

  const std::uint64_t restarts =
      one_in(random, 4) ? grading::large_count : log_uniform(random, grading::large_count);
  for (std::uint64_t i = 0; i < restarts; ++i) {
    if (one_in(random, 16)) call();
    world.run_for(20ms);
    run.crash(caller);
  }

  const std::size_t first = run.calls().size();
  const Duration pause = options.retry_interval / log_uniform(random, 255);
  const std::uint64_t calls_per_change = log_uniform(random, 127);
  for (int i = 0; i < 200; ++i) {
    if (one_in(random, calls_per_change)) world.cut_one_way(caller, server);
    call();
    world.run_for(pause);
    if (one_in(random, calls_per_change)) world.heal();
  }

  world.heal();
  run.await_calls(options.call_timeout + options.retry_interval);
  for (const CallRecord& each : run.calls().all() | std::views::drop(first)) {
    if (each.end && std::holds_alternative<Returned>(*each.end)) continue;
    grading::fail("call_timeout outlasts the faults, so " + run.describe_missing_result(each) +
                  cite("2c.1"));
  }
  expect_idle_nodes_with_small_disks(world);
}

GRADED_TEST(Rpc, RandomWorkloads, 1,
            "all rules and limits hold during random faults, whatever the number, size and "
            "contents of the calls" +
                cite("2c.1", "2c.2", "2c.3", "2c.4", "2c.5", "2c.6", "2c.7", "2c.8")) {
  grading::require_further_seeds(3);
  grading::simulate({.runs = 80}, call_with_drawn_workload, /*has_large_values*/ false);
  grading::simulate({.runs = 15}, call_with_drawn_workload, /*has_large_values*/ true);
  grading::simulate({.runs = 8}, call_steadily);
}

}  // namespace
}  // namespace octet::rpc::grader
