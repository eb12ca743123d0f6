#include <fmt/format.h>

#include <cstdint>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/world/model_check.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/rpc/model.h"
#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"
#include "runtime/random.h"
#include "testing/node_lists.h"

/// Tests that combine all faults, using both random simulation and model checking.
namespace octet::rpc::grader {
namespace {

using grading::one_in;
using grading::one_of;
using grading::simulate;
using namespace std::chrono_literals;

void call_with_faults(sim::World& world) {
  using enum grading::FaultKind;
  Random draws(world.seed(), "configuration");
  const auto retry = one_of<Duration>(draws, {30ms, 100ms, 730ms});
  const bool is_patient = one_in(draws, 2);  // the call timeout outlasts all faults
  const RpcOptions options{
      .clients = grading::first_of({caller, UINT32_MAX, 1}, 1 + draws.below(3)),
      .retry_interval = retry,
      .call_timeout = retry * (is_patient ? 5'000 : one_of<int>(draws, {1, 3, 12})),
      .service_time = [&](auto, auto) { return retry * one_of<int>(draws, {0, 0, 0, 1, 8}) / 2; },
      .checks_deadline = one_in(draws, 3)};
  RpcRun run(world, options);

  const auto call = [&](NodeId at, Random&) {
    if (at != server)
      run.call(at, fmt::format("call {}", run.calls().size()), run.calls().next_number(at));
  };
  const auto call_the_same = [&](NodeId at, Random&) {
    if (at != server) run.call(at, "", run.calls().next_number(at));
  };

  const auto expect_progress = [&](const std::vector<NodeId>& healthy) {
    if (!is_patient) return;
    call(healthy.back(), draws);
    const CallRecord& last = run.calls().all().back();
    world.run_until([&] { return last.end.has_value(); }, options.call_timeout);
    if (!last.end || !std::holds_alternative<Returned>(*last.end))
      grading::fail("the server is reachable, so " + run.describe_missing_result(last) +
                    cite("2c.1"));
  };

  // A few runs begin with hundreds of open calls, and take fewer turns to make up for the cost.
  const bool has_backlog = one_in(draws, 40);
  for (int i = 0; has_backlog && i < 300; ++i) call(caller, draws);
  grading::run_nemesis(
      world,
      {.nodes = grading::joined({server}, options.clients),
       .timeout = retry,
       .turns = has_backlog ? 4 : 30,
       .faults = options.checks_deadline
                     ? grading::all_faults_except({clock_drift, pause, slow_disk})
                     : grading::all_faults_except({clock_drift}),
       .has_silences = !options.checks_deadline && !is_patient,
       .may_crash = [](NodeId id) { return id != server; },
       .workload = {call, call_the_same},
       .is_quorum = [](const auto& nodes) { return nodes.size() > 1 && nodes.front() == server; },
       .outsiders = grading::Outsiders::partly_connected,
       .expect_progress = expect_progress});

  run.await_calls(options.call_timeout + 5 * retry);
  for (const CallRecord& each : run.calls().all()) {
    if (!each.end) grading::mark("a client crashes during a call");
    if (!each.end || !std::holds_alternative<Unknown>(*each.end)) continue;
    grading::mark("a call times out");
    if (is_patient)
      grading::fail("call_timeout outlasts the faults, so " + run.describe_missing_result(each) +
                    cite("2c.1"));
  }
}

GRADED_TEST(Rpc, RandomFaults, 4,
            "all rules hold despite lost messages, broken links, and clients that pause, crash or "
            "have wrong clocks" +
                cite("2c.1", "2c.2", "2c.3", "2c.4", "2c.5", "2c.6", "2c.7", "2c.8")) {
  grading::require_further_seeds(2);
  grading::expect_marks({"a client crashes during a call", "a call times out"});
  simulate({.runs = 180}, call_with_faults);
}

/// Checks liveness by simulation, because the model checker can hit its state limit before a
/// message-heavy design finishes both calls.
void expect_both_return() {
  simulate({}, [](sim::World& world) {
    RpcRun run(world, {});
    for (const std::uint64_t tag : {1, 2}) run.call(caller, body_of(tag), tag);
    run.await_calls(2s);
    run.expect_all_returned();
  });
}

GRADED_TEST(
    Rpc, ModelCheck, 2,
    "a call is executed at most once in every order of messages, timers and a client crash" +
        cite("2c.2")) {
  expect_both_return();
  // A random delay can have hundreds of possible values, so we explore only four per draw.
  const model_checker::Bounds bounds{.max_states = 30'000, .max_choices = 4};
  for (const std::uint32_t crashes : {0, 1}) grading::model_check(two_calls(crashes), bounds);
}

}  // namespace
}  // namespace octet::rpc::grader
