#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "runtime/trace/trace.h"

/// Diagrams fold each group of nodes into one lane, hiding the group's internal events.
namespace octet::view {

/// Null if the node is in no group.
const trace::Group* group_of(const trace::Trace& trace, NodeId node);

/// Returns the events that folding hides: the timers and disk writes of a group's members, and the
/// messages between them. Witnesses (the trace's highlighted events) remain visible, as do handlers
/// that have a visible effect, change a role, or change a leader's state.
std::set<std::uint64_t> internal_events(const trace::Trace& trace);

/// Returns the trace without the internal_events(), or nullopt if it has none.
std::optional<trace::Trace> folded(const trace::Trace& trace);

}  // namespace octet::view
