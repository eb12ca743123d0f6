#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/net/address.h"

namespace octet::service::demo {

/// A client of the replicated store through its gateways, or of a cache. Both speak Redis'
/// protocol. Calls never share a connection, but a later call reuses an idle one.
class StoreClient {
 public:
  using Gateways = std::vector<net::Address>;
  using Command = std::vector<std::string>;   // {"GET", "note:7"}
  using Answer = std::optional<std::string>;  // nothing if there is no such key

  /// Uses the first gateway until it fails or takes too long, and then the next one.
  explicit StoreClient(Gateways gateways) : gateways_(std::move(gateways)) {}

  /// Sends all commands at once and returns their answers, with an array's elements in its place.
  /// If the gateway ends meanwhile, sends them again, so they must be harmless if they take effect
  /// twice. Throws std::runtime_error if the store cannot be reached or refuses a command.
  asio::awaitable<std::vector<Answer>> execute(const std::vector<Command>& commands);

 private:
  using Socket = asio::ip::tcp::socket;
  asio::awaitable<std::vector<Answer>> execute_once(const std::vector<Command>& commands);
  asio::awaitable<Socket> connect();

  Gateways gateways_;
  std::size_t failovers_ = 0;  // chooses the current gateway
  std::vector<Socket> idle_;   // to that gateway
};

}  // namespace octet::service::demo
