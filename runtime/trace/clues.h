#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"

/// Finds events that explain a violation, however long before the end of the run they happened.
namespace octet::trace {

/// For each event, the state that its node showed just before. Empty if the node had not shown one
/// in this incarnation. Refers to the trace.
std::vector<const std::string*> states_before(const Trace& trace);

/// Whether a node handled this event and shows the same state as before. False if it has no view.
bool changes_nothing(const Event& event, const std::string* before);

/// By the event's number: why it is a clue, as the text in its content that the violation quotes,
/// with the quotes. Empty if its state is the clue: the event makes a log shorter, or is the last
/// one that changed the state of a node that the violation names.
///
/// A violation such as `server 9 lacks "command 2"` leads to the first event at each node with that
/// command, to the last one at node 9, and to the last change of node 9.
std::map<std::uint64_t, std::string> clues(const Trace& trace);

}  // namespace octet::trace
