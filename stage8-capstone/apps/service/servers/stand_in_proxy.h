#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <map>
#include <vector>

#include "runtime/http/client.h"
#include "runtime/http/server.h"
#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/service/stages/3-hash-ring/routing.h"

namespace octet::service::app {

/// A substitute for part 8d that buffers whole messages and routes them with 8a and 8b.
class StandInProxy final : public AnyProxy {
 public:
  /// Starts listening immediately, or throws std::system_error.
  StandInProxy(asio::io_context& io, const asio::ip::tcp::endpoint& at, const ProxyConfig& config);

  std::uint16_t port() const override { return server_.port(); }
  void stop() override { server_.stop_accepting(); }
  void set_upstreams(const std::vector<Upstream>& upstreams, Algorithm algorithm) override;
  std::vector<UpstreamState> upstreams() const override;

  http::Server& http() { return server_; }

 private:
  struct Peer {
    http::Client client;
    std::size_t in_progress = 0;
  };

  asio::awaitable<void> check_health(NodeId host);
  asio::awaitable<http::Response> forward(http::Request request);

  asio::io_context& io_;
  ProxyConfig config_;
  Routing routing_;
  std::map<NodeId, Peer> peers_;  // never erased, since requests might still use a removed peer
  std::uint64_t requests_ = 0;
  http::Server server_;
};

}  // namespace octet::service::app
