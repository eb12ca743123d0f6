#include "runtime/trace/steps.h"

#include <algorithm>
#include <map>

namespace octet::trace {

std::vector<const std::string*> states_before(const Trace& trace) {
  std::map<NodeId, const std::string*> now;
  std::vector<const std::string*> before;
  for (const Event& event : trace.events) {
    const std::string*& state = now[event.is_client_event() ? NodeId() : event.node];
    before.push_back(state);
    if (event.kind == Event::Kind::crash || event.kind == Event::Kind::fail) state = nullptr;
    if (!event.state.empty()) state = &event.state;
  }
  return before;
}

std::uint64_t culprit(const Trace& trace, std::uint64_t detected) {
  const std::vector<NodeId>& named = trace.violation.mentions.nodes;
  const std::vector<const std::string*> before = states_before(trace);
  std::uint64_t last = trace.events.size();
  if (trace.failed_after > 0) last = std::min(last, trace.failed_after);

  for (std::uint64_t number = detected > 0 ? detected : last; number > 0; --number) {
    const Event& event = trace.events[number - 1];
    const bool is_named = named.empty() || std::ranges::contains(named, event.node);
    const bool is_output = event.kind == Event::Kind::emit;
    if (number == detected && (is_named || is_output)) return number;

    const std::string* const old = before[number - 1];
    const bool is_change = !event.state.empty() && (old == nullptr || *old != event.state);
    if (is_named && (is_output || is_change)) return number;
  }
  return detected;
}

}  // namespace octet::trace
