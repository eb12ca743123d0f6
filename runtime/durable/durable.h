#pragma once

#include <memory>

#include "runtime/type_erasure/any_node.h"

namespace octet {

/// Makes any node survive crashes and lost messages. The inner node runs as if it never crashed and
/// its links were perfect: each message arrives exactly once and in order, as soon as both nodes
/// are up and connected.
///
/// This works because a node is a function of its state and its events. Each event is durable
/// before its effects leave. After a restart the inner node gets all events again, with the same
/// clocks and random choices, and so reaches the same state (Schneider 1990 does this with
/// replicas). On each link messages are numbered, sent until they are acknowledged, and delivered
/// once.
///
/// After a restart the application gets earlier outputs again. Records of the inner node are not
/// needed and not kept. The price: the disk keeps every event, and a restart repeats all of them.
std::unique_ptr<AnyNode> make_durable(std::unique_ptr<AnyNode> inner);

}  // namespace octet
