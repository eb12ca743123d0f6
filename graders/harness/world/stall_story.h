#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/world/leads.h"
#include "runtime/trace/trace.h"

namespace octet::grading {

/// The evidence for a missed deadline. Either a node is stuck, perhaps in a cycle that changes
/// nothing, or it keeps starting over, or it was simply still at work.
struct StallStory {
  std::vector<Lead> leads = {};
  std::string sentence = {};              // states only what the trace shows
  std::vector<std::uint64_t> round = {};  // the steps of one repetition, which follow the sentence
};

/// Returns nothing if no node is running at the end.
std::optional<StallStory> stall_story_of(const trace::Trace& trace);

}  // namespace octet::grading
