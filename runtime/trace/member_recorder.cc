#include "runtime/trace/member_recorder.h"

#include <string>
#include <utility>

#include "runtime/text/json_limits.h"

namespace octet::trace {
namespace {

/// Whatever the solution does here must not change how the run ends.
std::string members_of(const AnyNode& node) try {
  std::string members = node.members_json();
  return members.size() <= MemberRecorder::max_state_bytes ? members : "null";
} catch (...) {
  return "null";
}

}  // namespace

void MemberRecorder::add(Events& events, std::uint64_t handler, const AnyNode& node) {
  Event& event = events[handler - 1];
  std::deque<std::uint64_t>& versions = versions_[event.node];

  std::string members = members_of(node);
  if (members.empty() || (!versions.empty() && events[versions.back() - 1].members == members))
    return;

  event.members = exceeded_json_limit(members) ? "null" : std::move(members);
  bytes_ += event.members.size();
  versions.push_back(handler);

  // It takes two states to show a change.
  while (bytes_ > max_total_bytes && versions.size() > 2) {
    bytes_ -= std::exchange(events[versions.front() - 1].members, {}).size();
    versions.pop_front();
  }
}

}  // namespace octet::trace
