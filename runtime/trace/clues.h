#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"

/// Finds events that explain a violation, however long before the end of the run they happened.
namespace octet::trace {

/// For each event, returns a pointer into `trace` to the node's preceding state, or null if the
/// current incarnation hadn't reported one yet.
std::vector<const std::string*> states_before(const Trace& trace);

/// Whether the event's handler left the node's view unchanged. Always false for an empty view.
bool changes_nothing(const Event& event, const std::string* before);

/// Returns the event to mark as the violation, or 0. That is `detected`, at which a check failed,
/// unless it is 0 or a handler of an uninvolved node. In those cases the test noticed the problem
/// late, so we take the last output or state change of a node that the violation mentions.
std::uint64_t culprit(const Trace& trace, std::uint64_t detected);

/// Returns the event at which to begin looking at a failed run, or 0 if there is none. That is the
/// last witness or, after a timeout, the stuck node's last progress, or else the culprit().
std::uint64_t decisive_event(const Trace& trace);

/// Maps the number of each relevant event to the quoted value that it shares with the violation.
/// The value is empty if the event matters for another reason: it truncated a log, or was the last
/// state change of a node that the violation mentions.
///
/// For example, `server 9 lacks "command 2"` selects each node's first event containing that
/// command, node 9's last such event, and node 9's last state change.
std::map<std::uint64_t, std::string> clues(const Trace& trace);

}  // namespace octet::trace
