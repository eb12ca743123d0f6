#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "graders/harness/world/report/leads.h"
#include "runtime/trace/trace.h"

namespace octet::grading {

/// What keeps happening up to the end of a run.
struct Routine {
  std::string sentence = {};     // states only what the trace shows; empty if there is nothing
  std::vector<Lead> round = {};  // the steps of one repetition, which follow the sentence
};

/// The evidence for a missed deadline. Either a node is stuck, perhaps in a cycle that changes
/// nothing, or it keeps starting over, or it is flooded, or it was simply still at work.
struct StallStory {
  std::vector<Lead> leads = {};
  Routine routine = {};
  std::vector<Lead> postponed_timers = {};  // the stuck node keeps setting them before they fire
  std::vector<Lead> other_timers = {};
  std::vector<NodeId> without_timers = {};  // other nodes that the violation mentions
};

StallStory stall_story_of(const trace::Trace& trace);

/// Describes a message storm, or else an attempt that keeps failing, if the run ends with either.
Routine restless_routine_of(const trace::Trace& trace);

}  // namespace octet::grading
