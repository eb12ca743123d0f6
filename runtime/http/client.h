#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <memory>
#include <optional>
#include <vector>

#include "runtime/clock.h"
#include "runtime/http/message.h"

namespace octet::http {

/// An HTTP client for one server. Requests run at the same time, each on a connection of its own,
/// and idle connections are used again.
class Client {
 public:
  Client(asio::io_context& io, const asio::ip::tcp::endpoint& server) : io_(io), server_(server) {}

  /// Returns nothing if the connection is refused or breaks, if the response is malformed, or if
  /// none arrives within `timeout`.
  asio::awaitable<std::optional<Response>> ask(const Request& request, Clock::duration timeout);

 private:
  using Socket = std::shared_ptr<asio::ip::tcp::socket>;

  asio::awaitable<std::optional<Response>> ask_on(Socket socket, const std::string& text,
                                                  bool is_head);

  asio::io_context& io_;
  asio::ip::tcp::endpoint server_;
  std::vector<Socket> idle_;
};

}  // namespace octet::http
