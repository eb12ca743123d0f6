#pragma once

#include <cstdint>
#include <vector>

#include "runtime/trace/trace.h"

namespace octet::trace {

/// Returns the send events of messages from or to `node` that were lost and not retransmitted,
/// although the receiver was reachable at the end of the run. The most relevant come first.
///
/// Most such losses are harmless (a numbered ping, or a vote from an old term), so we require that:
/// - the message carries a value that the violation quotes and the receiver is missing, or
/// - it was sent after event `since` and no message of that type arrived later, or
/// - it was sent after event `since`, as the last of its type between two nodes that the violation
///   mentions, or
/// - it is the only candidate.
std::vector<std::uint64_t> lasting_losses(const Trace& trace, NodeId node, std::uint64_t since);

}  // namespace octet::trace
