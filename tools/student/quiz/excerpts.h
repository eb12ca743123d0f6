#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"

/// Finds events in a run that would make good quiz questions, using protocol-independent
/// heuristics.
namespace octet::quiz {

/// An event at a node and the resulting effects, all identified by their 1-based event numbers.
struct Step {
  std::uint64_t number = 0;
  std::string before = {};  // the node's previous view, even if it has crashed since
  std::vector<std::uint64_t> effects = {};
  bool rejects = false;  // the reply contains a flag that is false
};

enum class Topic {
  restart,    // the node starts after a crash
  loss,       // a timer fires after the loss of a message sent when the timer was set
  duplicate,  // the node reacts differently to a repeated message
  refusal,    // the node rejects a message, or ignores one of a type that nodes act on elsewhere
  change,     // an enum-like field changes, such as the role
  other,
};

/// A step of a run, with the context that a question about it needs.
struct Excerpt {
  Topic topic = Topic::other;
  std::string situation;  // equal for excerpts that differ only in numbers and values
  Step step;
  std::vector<Step> earlier = {};  // a few preceding steps, outages and losses, in order
};

/// Returns the first excerpt for each situation. We skip steps that are too large to read, or whose
/// effects might be incomplete because the node crashed or the run stopped before they were
/// released.
std::vector<Excerpt> find_excerpts(const trace::Trace& run);

}  // namespace octet::quiz
