#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"

/// Relates the steps of a run, which are the calls of its handlers, to the views before them.
namespace octet::trace {

/// For each event, returns a pointer into `trace` to the node's preceding state, or null if the
/// current incarnation hadn't reported one yet.
std::vector<const std::string*> states_before(const Trace& trace);

/// Returns the event to mark as the violation, or 0. That is `detected`, at which a check failed,
/// unless it is 0 or a handler of an uninvolved node. In those cases the test noticed the problem
/// late, so we take the last output or state change of a node that the violation mentions.
std::uint64_t culprit(const Trace& trace, std::uint64_t detected);

}  // namespace octet::trace
