#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace octet::service::demo {

/// A client of the replicated store through its gateways, or of a cache. Both speak Redis'
/// protocol. Calls never share a connection, but a later call reuses an idle one.
class StoreClient {
 public:
  using Gateways = std::vector<asio::ip::tcp::endpoint>;
  using Command = std::vector<std::string>;   // {"GET", "note:7"}
  using Answer = std::optional<std::string>;  // nothing if there is no such key

  /// Uses the first gateway that accepts a connection.
  StoreClient(asio::io_context& io, Gateways gateways) : io_(io), gateways_(std::move(gateways)) {}

  /// Sends all commands at once and returns their answers. If the gateway ends meanwhile, sends
  /// them again, so they must be harmless if they take effect twice. Throws std::runtime_error if
  /// the store cannot be reached or refuses a command.
  asio::awaitable<std::vector<Answer>> execute(const std::vector<Command>& commands);

 private:
  using Socket = std::unique_ptr<asio::ip::tcp::socket>;
  asio::awaitable<std::vector<Answer>> execute_once(const std::vector<Command>& commands);
  asio::awaitable<Socket> connect();

  asio::io_context& io_;
  Gateways gateways_;
  std::vector<Socket> idle_;
};

}  // namespace octet::service::demo
