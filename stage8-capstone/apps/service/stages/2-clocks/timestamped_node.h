#pragma once

#include <memory>

#include "runtime/type_erasure/any_node.h"
#include "stage8-capstone/apps/service/stages/2-clocks/order_log.h"

namespace octet::service::app {

/// Wraps a node so that each of its messages carries the timestamp of `log` to the receiver's log.
/// The node itself sees only its own messages, but all of its peers have to be wrapped as well.
std::unique_ptr<AnyNode> with_timestamps(std::unique_ptr<AnyNode> node, OrderLog& log);

}  // namespace octet::service::app
