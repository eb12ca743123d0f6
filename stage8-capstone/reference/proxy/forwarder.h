#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <memory>
#include <random>
#include <vector>

#include "exchange.h"
#include "stage8-capstone/api/solution.h"
#include "tier.h"

namespace octet::service {

/// Passes the requests of clients to upstreams, one after the other on each connection.
class Forwarder {
 public:
  Forwarder(asio::io_context& io, const ProxyConfig& config);

  /// Serves a client until its connection ends.
  asio::awaitable<void> serve(std::shared_ptr<Connection> client);

  void set_upstreams(const std::vector<Upstream>& upstreams, Algorithm algorithm);
  std::vector<UpstreamState> upstreams() const { return tier_.upstreams(); }

  void stop();

 private:
  Job begin(Connection& client, Messages& requests, const Client& who);
  asio::awaitable<Result> respond(Job& job);
  asio::awaitable<Result> race(Job& job, NodeId host);
  asio::awaitable<Result> hedge(Job& job, NodeId host, Clock::duration patience);
  asio::awaitable<Result> compete(Job& job, NodeId host, int& in_flight);
  asio::awaitable<Result> second(Job& job, Clock::duration patience, int& in_flight);
  asio::awaitable<Result> attempt(Job& job, NodeId host);
  asio::awaitable<void> pause(Clock::duration time);
  asio::awaitable<void> pause_or_stop(Clock::duration time);

  asio::io_context& io_;
  Clock::duration response_timeout_;
  Pool pool_;
  Tier tier_;
  std::unique_ptr<AnyRetryPolicy> retries_;
  bool traces_;
  std::mt19937_64 random_{std::random_device()()};  // for the ids of spans
  Timer stopped_;                                   // expires when the proxy stops
};

}  // namespace octet::service
