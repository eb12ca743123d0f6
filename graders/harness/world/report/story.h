#pragma once

#include <vector>

#include "graders/harness/results/story_line.h"
#include "runtime/sim/fault.h"
#include "runtime/trace/trace.h"

namespace octet::grading {

/// Summarizes a failed run as ranked lines, favoring the event that exposed the violation, the last
/// change at each node involved, and the faults left in the shrunk `plan` over ordinary traffic.
/// For a timeout, the story shows what has stopped happening and follows a node that may be stuck.
std::vector<StoryLine> story_of(const trace::Trace& trace, const sim::Plan& plan, bool is_timeout);

}  // namespace octet::grading
