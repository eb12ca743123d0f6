#pragma once

#include <asio/awaitable.hpp>
#include <cstdint>
#include <map>
#include <optional>

#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/stages/8-box-office/node_runner.h"
#include "stage8-capstone/apps/service/web/call_context.h"

namespace octet::service::app {

/// Runs a gateway of part 8k, and translates between HTTP and its inputs and outputs:
///
///     GET /seats?section=0                       Browse   200 {"taken": [3, 12]}
///     PUT /seats?section=0&seat=5&customer=70    Buy      200 {"order": 35845}, or 409 if sold out
///
/// Unavailable becomes 429, because a proxy of part 8d may eject a host that responds with 503.
/// Customer and seat together determine the order, so a PUT is safe to repeat. Since all local
/// users share one IP address, each request counts as a new client unless it names one in the
/// header `Client`.
class GatewayHost {
 public:
  GatewayHost(asio::io_context& io, const NodeOptions& options, OrderLog& log);

  asio::awaitable<http::Response> answer(const http::Request& request, const CallContext& context);

 private:
  struct OpenRequest {
    Timer timeout;  // canceled when the result arrives
    std::optional<box_office::Result> result = {};
  };

  asio::awaitable<http::Response> sell(const http::Request& request, const CallContext& context,
                                       box_office::Request input);
  asio::awaitable<box_office::Result> call(box_office::Request request);
  void on_output(const Bytes& bytes);

  asio::io_context& io_;
  OrderLog& log_;
  OrderTraces traces_;
  tcp::Runner runner_;
  std::uint64_t last_id_;  // starts at random, to be unique across gateways and restarts
  std::map<std::uint64_t, OpenRequest> open_;
};

}  // namespace octet::service::app
