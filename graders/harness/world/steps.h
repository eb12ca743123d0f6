#pragma once

#include <functional>

#include "runtime/sim/world.h"

namespace octet::grading {

/// Runs the world until the condition holds, as World::run_until() does, but checks it only after
/// each `step`. For conditions that look at many nodes. Returns false if the time is over or the
/// run has failed.
bool run_in_steps(sim::World& world, const std::function<bool()>& condition, Duration within,
                  Duration step);

}  // namespace octet::grading
