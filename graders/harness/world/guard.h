#pragma once

#include <functional>

#include "runtime/sim/world.h"

namespace octet::grading {

/// Wraps a scenario so that it can run many times without ending the test. A failed expectation and
/// fail() become a failure of the world, whose property is named after the location in the grader's
/// source. The world then stops within one more event, so the trace ends at the failure. log_step()
/// adds a note to the trace.
std::function<void(sim::World&)> guarded(std::function<void(sim::World&)> play);

}  // namespace octet::grading
