#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <vector>

#include "runtime/type_erasure/any_node.h"
#include "stage8-capstone/apps/service/electives/tracing/trace_context.h"

namespace octet::service::app {

struct OrderTrace {
  std::uint64_t order = 0;
  TraceContext context;
};

/// Carries the trace of a purchase from a gateway to the application server that charges for it.
/// We can't tell which of the student's messages is about which order, so a gateway's next message
/// to each server announces the orders that have arrived since the previous one.
class OrderTraces {
 public:
  /// On a gateway, starts announcing an order, and returns the number to pass to close().
  std::uint64_t open(OrderTrace trace);
  void close(std::uint64_t number) { open_.erase(number); }

  /// Returns the open orders that we haven't announced to `peer` yet.
  std::vector<OrderTrace> announce(NodeId peer);

  /// On a server, remembers an announcement until many newer ones have displaced it.
  void learn(OrderTrace trace);

  /// Returns the latest context that was announced for the order, or an empty one.
  TraceContext find(std::uint64_t order) const;

 private:
  std::uint64_t last_number_ = 0;
  std::map<std::uint64_t, OrderTrace> open_;   // by number
  std::map<NodeId, std::uint64_t> announced_;  // last_number_ as of our latest message to the peer

  std::map<std::uint64_t, TraceContext> learned_;  // by order
  std::deque<std::uint64_t> learned_orders_;       // oldest first
};

/// Wraps a node so that its messages carry the announcements. Its peers have to be wrapped too.
std::unique_ptr<AnyNode> with_order_traces(std::unique_ptr<AnyNode> node, OrderTraces& traces);

}  // namespace octet::service::app
