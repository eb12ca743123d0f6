#include "viewer/groups.h"

#include <algorithm>

#include "runtime/trace/excerpt.h"
#include "viewer/roles.h"

namespace octet::view {
namespace {

bool stays_in_group(const trace::Trace& trace, const trace::Event& event) {
  using enum trace::Event::Kind;
  const trace::Group* const group = group_of(trace, event.node);
  const auto is_one_of = [&](auto... kinds) { return ((event.kind == kinds) || ...); };
  if (group == nullptr) return false;
  if (is_one_of(send, deliver, lose, duplicate)) return group == group_of(trace, event.peer);
  return is_one_of(fire, set_timer, cancel_timer, persist, durable);
}

}  // namespace

const trace::Group* group_of(const trace::Trace& trace, NodeId node) {
  for (const trace::Group& group : trace.groups) {
    if (std::ranges::contains(group.nodes, node)) return &group;
  }
  return nullptr;
}

std::set<std::uint64_t> internal_events(const trace::Trace& trace) {
  if (trace.groups.empty()) return {};

  std::set<std::uint64_t> internal;
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    const trace::Event& event = trace.events[number - 1];
    if (stays_in_group(trace, event) && !std::ranges::contains(trace.witnesses, number)) {
      internal.insert(number);
    } else {
      internal.erase(event.cause);
    }
  }

  // Role changes stay visible, and so do the handlers that change a leader's state.
  const std::set<std::uint64_t> changes = significant_events(trace);
  for (const RoleSpan& span : role_spans(trace)) {
    internal.erase(span.from);
    for (std::uint64_t number = span.from; span.role == "leader" && number < span.to; ++number) {
      const trace::Event& event = trace.events[number - 1];
      const bool is_its_handler = event.node == span.node && !event.state.empty();
      if (is_its_handler && changes.contains(number)) internal.erase(number);
    }
  }
  return internal;
}

std::optional<trace::Trace> folded(const trace::Trace& trace) {
  const std::set<std::uint64_t> internal = internal_events(trace);
  if (internal.empty()) return std::nullopt;

  std::set<std::uint64_t> shown;
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    if (!internal.contains(number)) shown.insert(number);
  }
  return excerpt(trace, trace.events.size() + 1, shown);
}

}  // namespace octet::view
