#pragma once

#include <vector>

#include "graders/harness/results/story_line.h"
#include "runtime/trace/trace.h"

namespace octet::grading {

/// Returns the lines that end a story: the last known states of the nodes that are involved in the
/// violation or the last handler. Replicated logs are shown side by side.
std::vector<StoryLine> final_states(const trace::Trace& trace);

}  // namespace octet::grading
