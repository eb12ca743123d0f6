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

/// HTTP client for a single server. Concurrent requests use separate connections, and idle
/// connections are pooled for reuse.
class Client {
 public:
  /// The address is resolved anew for each connection, which comes from `source` if there is one.
  Client(asio::io_context& io, net::Address server,
         std::optional<asio::ip::address> source = std::nullopt)
      : io_(io), server_(std::move(server)), source_(std::move(source)) {}
  Client(asio::io_context& io, const asio::ip::tcp::endpoint& server)
      : Client(io, net::address_of(server)) {}

  /// Returns nullopt if the connection fails, the response is malformed, or `timeout` expires.
  asio::awaitable<std::optional<Response>> ask(const Request& request, Clock::duration timeout);

 private:
  using Socket = std::shared_ptr<asio::ip::tcp::socket>;

  asio::awaitable<std::optional<Response>> ask_on(Socket socket, const std::string& text,
                                                  bool is_head);

  asio::io_context& io_;
  net::Address server_;
  std::optional<asio::ip::address> source_;
  std::vector<Socket> idle_;
};

}  // namespace octet::http
