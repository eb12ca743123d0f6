#pragma once

#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/guard.h"
#include "graders/harness/world/simulate.h"
#include "runtime/sim/world.h"

namespace octet::grading {

/// Runs a scenario for each of `cases`, without tracing so that hundreds of cases finish quickly.
/// The first failing case is rerun via simulate(), which reports the failure and aborts the test.
template <class Case, class Play>
void simulate_each(const sim::WorldOptions& options, const std::vector<Case>& cases, Play play) {
  const auto simulate_one = [&](const Case& one) {
    simulate({.options = options}, [&](sim::World& world) { play(world, one); });
  };

  // The first case always runs with tracing, so that a passing test also has a trace.
  simulate_one(cases.front());

  for (const Case& one : cases) {
    sim::World world(seed(), lenient(options));
    guarded([&](sim::World& raw) { play(raw, one); })(world);
    if (!world.failure().empty()) simulate_one(one);
  }
}

}  // namespace octet::grading
