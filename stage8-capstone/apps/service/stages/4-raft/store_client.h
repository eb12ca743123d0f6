#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/net/address.h"

namespace octet::service::app {

/// Redis-protocol client for the replicated store or a cache. Concurrent calls use separate
/// connections, which are pooled for reuse.
class StoreClient {
 public:
  using Servers = std::vector<net::Address>;
  using Command = std::vector<std::string>;   // {"GET", "section/7"}
  using Answer = std::optional<std::string>;  // nullopt for a nil reply

  /// Determines whether commands are resent after a connection failure.
  enum class Delivery { at_least_once, at_most_once };

  /// Starts with the first server and fails over to the next after an error or cancellation.
  explicit StoreClient(Servers servers) : servers_(std::move(servers)) {}

  /// Pipelines the commands and returns their replies, with arrays flattened. Throws
  /// std::runtime_error if the store is unreachable or rejects a command.
  asio::awaitable<std::vector<Answer>> execute(const std::vector<Command>& commands,
                                               Delivery delivery = Delivery::at_least_once);

 private:
  using Socket = asio::ip::tcp::socket;
  asio::awaitable<std::vector<Answer>> execute_once(const std::vector<Command>& commands);
  asio::awaitable<Socket> connect();

  Servers servers_;
  std::size_t failovers_ = 0;  // the current server is servers_[failovers_ % servers_.size()]
  std::vector<Socket> idle_;   // connections to the current server
};

}  // namespace octet::service::app
