#pragma once

#include <source_location>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "testing/trial.h"

namespace octet::grading {

/// Runs a scenario in the simulator, and fails the test if any run fails:
///
///     GRADED_TEST(Locks, OneInside, 4, "at most one process is inside" + cite("2d.5")) {
///       simulate({.runs = 50}, [](sim::World& world) {
///         for (const NodeId id : {1, 2, 3}) world.add(id, [] { return audited<make_lock>(...); });
///         world.always("at most one is inside", [&] { return ... });
///         run_nemesis(world, {...});  // or faults of your own choice
///       });
///     }
///
/// A run fails if a property does not hold, a handler throws, an expectation fails, or fail() is
/// called. We then shrink the run by removing faults (testing/counterexample.h), report the
/// smallest failure and write a trace. Because shrinking calls `play` many times, `play` must not
/// modify outside state. Within a scenario, log_step() adds a note to the trace.
///
/// Graders make a solution's nodes with audited<> (audit.h).
void simulate(const Trial& trial, const Scenario& play,
              std::source_location site = std::source_location::current());

/// Overload that passes additional arguments to the scenario.
template <class Play, class First, class... Others>
void simulate(const Trial& trial, Play scenario, First first, Others... others) {
  simulate(trial, [=](sim::World& world) { scenario(world, first, others...); });
}

/// Runs a scenario once with the test's seed, for nodes whose state is too large to trace after
/// every event. On failure, we rerun the scenario and trace just the final events.
void simulate_untraced(const sim::WorldOptions& options, const Scenario& play);

}  // namespace octet::grading
