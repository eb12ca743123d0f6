#pragma once

#include <string_view>

#include "runtime/type_erasure/any_node.h"
#include "runtime/violation.h"

/// Describes the events that a node would misread or never get, for the simulator and the model
/// checker.
namespace octet {

inline constexpr const char* nondeterminism_advice =
    "Look for rand(), a real clock, an address, a static or an uninitialized variable, and use "
    "ctx.choose() and ctx.now() instead";

/// Returns "node 3 (Server)".
Description node_text(NodeId id, const AnyNode& node);

/// Fails if the receiver would take the message for another type, or for none.
Violation check_message(NodeId from, const AnyNode& sender, NodeId to, const AnyNode& receiver,
                        std::string_view message);

Violation unknown_receiver(NodeId from, const AnyNode& sender, NodeId to, std::string_view message);

Violation undecodable_input(NodeId to, const AnyNode& receiver);

}  // namespace octet
