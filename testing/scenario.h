#pragma once

#include <functional>

#include "runtime/sim/world.h"

namespace octet::grading {

/// Adds nodes and invariants to an empty world, and runs it. Because shrinking calls a scenario
/// many times, it must not modify outside state.
using Scenario = std::function<void(sim::World&)>;

/// The properties of violations that come from a scenario itself. Their locations tell them apart.
inline constexpr const char* expectation_property = "the scenario's expectations hold";
inline constexpr const char* scenario_property = "the scenario runs to its end";

/// Wraps a scenario so that a failure ends only the current run, which lets us rerun the scenario
/// for shrinking. A call to fail() or a SetupError becomes a failure of the world, which stops
/// within one more event. We recognize the same failure in another run by its location and its
/// rule. log_step() adds a note to the trace.
Scenario contained(Scenario play);

}  // namespace octet::grading
