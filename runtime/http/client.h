#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <memory>
#include <optional>
#include <vector>

#include "runtime/clock.h"
#include "runtime/http/message.h"
#include "runtime/net/resolve.h"

namespace octet::http {

/// An HTTP client for one server. Requests run at the same time, each on a connection of its own,
/// and idle connections are used again.
class Client {
 public:
  /// Resolves the address again for each new connection.
  Client(asio::io_context& io, net::Address server) : io_(io), server_(std::move(server)) {}
  Client(asio::io_context& io, const asio::ip::tcp::endpoint& server)
      : Client(io, net::address_of(server)) {}

  /// Returns nothing if the connection is refused or breaks, if the response is malformed, or if
  /// none arrives within `timeout`.
  asio::awaitable<std::optional<Response>> ask(const Request& request, Clock::duration timeout);

 private:
  using Socket = std::shared_ptr<asio::ip::tcp::socket>;

  asio::awaitable<std::optional<Response>> ask_on(Socket socket, const std::string& text,
                                                  bool is_head);

  asio::io_context& io_;
  net::Address server_;
  std::vector<Socket> idle_;
};

}  // namespace octet::http
