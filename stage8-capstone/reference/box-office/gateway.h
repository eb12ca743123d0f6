#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <variant>

#include "balancing/least_connections.h"
#include "client_limiter.h"
#include "messages.h"

namespace octet::box_office {

/// Fires when the user stops waiting for a response.
struct RequestTimeout {
  std::uint64_t request = 0;
};

/// Fires when a failed request may stop counting as load on `server`.
struct PenaltyTimeout {
  std::uint64_t request = 0;
  NodeId server;
};

struct GatewayProtocol : ProtocolDefaults {
  using Message = box_office::Message;
  using Timer = std::variant<RequestTimeout, PenaltyTimeout>;
  using Input = GatewayInput;
  using Output = GatewayOutput;
};
using GatewayContext = Context<GatewayProtocol>;

/// Rate-limits each client and forwards each request to the least loaded server, leaving retries to
/// the users.
class Gateway {
 public:
  using Protocol = GatewayProtocol;

  /// Summary of the gateway's state for display in traces.
  struct View {
    std::size_t open_requests = 0;
  };

  explicit Gateway(const Config& config);

  void start(std::span<const Protocol::Record>, GatewayContext&) {}

  void on(const Request& request, GatewayContext& ctx);
  void on(const Reply& reply, NodeId server, GatewayContext& ctx);
  void on(const Pong&, NodeId server, GatewayContext& ctx) { heard_at_[server] = ctx.now(); }
  void on(const RequestTimeout& timer, GatewayContext& ctx);
  void on(const PenaltyTimeout& timer, GatewayContext& ctx);

  // Ignored, because these messages are sent only to servers.
  void on(const Forward&, NodeId, GatewayContext&) {}
  void on(const Ping&, NodeId, GatewayContext&) {}

  View view() const { return {.open_requests = requests_.size()}; }

 private:
  void respond(const Response& response, GatewayContext& ctx);

  ClientLimiter limiter_;
  service::LeastConnections balancer_;
  std::map<std::uint64_t, NodeId> requests_;  // maps each pending Request::id to its server
  std::map<NodeId, Time> heard_at_;           // when each server's latest message arrived
};

}  // namespace octet::box_office
