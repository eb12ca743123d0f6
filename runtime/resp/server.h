#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstddef>
#include <functional>
#include <string>

#include "runtime/resp/request_reader.h"
#include "runtime/tcp/connections.h"

namespace octet::resp {

/// Serves a store to Redis clients over RESP2 or RESP3. Each connection handles one request at a
/// time, which keeps replies in order. After a request that is malformed or exceeds a limit of
/// RequestReader, the server sends an error and closes the connection.
///
/// Keyless commands (builtin.h) are handled here and don't reach the session.
class Server {
 public:
  static constexpr std::size_t max_connections = 500;

  /// Per-connection handler that returns the encoded reply to a non-empty request.
  using Session = std::function<asio::awaitable<std::string>(const Request&)>;

  /// `connect` creates the session of each connection.
  Server(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
         std::function<Session()> connect);

 private:
  asio::awaitable<void> serve(asio::ip::tcp::socket socket);

  asio::io_context& io_;
  asio::ip::tcp::acceptor acceptor_;
  std::function<Session()> connect_;
  tcp::Connections connections_{max_connections};
};

/// Prints the redis-cli command for connecting to the server from this machine.
void print_usage(const asio::ip::tcp::endpoint& listen);

}  // namespace octet::resp
