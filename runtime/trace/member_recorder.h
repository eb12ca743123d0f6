#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>

#include "runtime/trace/event.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::trace {

/// Fills in Event::members. If the states outgrow their budget, we forget a node's oldest ones,
/// since the end of a run explains the most.
class MemberRecorder {
 public:
  static constexpr std::size_t max_state_bytes = 200'000;
  static constexpr std::size_t max_total_bytes = 8'000'000;

  /// Records `node` as it is after `handler`, which is the number of one of the `events`.
  void add(Events& events, std::uint64_t handler, const AnyNode& node);

 private:
  std::map<NodeId, std::deque<std::uint64_t>> versions_;  // the events that have members, by node
  std::size_t bytes_ = 0;
};

}  // namespace octet::trace
