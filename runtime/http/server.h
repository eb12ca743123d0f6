#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <utility>

#include "runtime/http/message.h"
#include "runtime/tcp/connections.h"

namespace octet::http {

/// HTTP server for applications, which handles one request at a time per connection. It limits
/// heads to 64 KiB and bodies to 1 MiB, responding with 431 or 413 beyond that. To prevent CSRF,
/// cross-site requests other than GET and HEAD fail with 403.
class Server {
 public:
  using Handler = std::function<asio::awaitable<Response>(const Request&)>;

  /// Starts listening immediately, throwing std::system_error on failure.
  Server(asio::io_context& io, const asio::ip::tcp::endpoint& at, Handler handler)
      : Server({io, at}, std::move(handler)) {}

  /// Serves the connections of an acceptor that is already listening.
  Server(asio::ip::tcp::acceptor acceptor, Handler handler);

  std::uint16_t port() const { return port_; }

  /// Refuses new connections, and closes each of the others after its next response.
  void stop_accepting() { acceptor_.close(); }

  /// Whether every complete request has been answered.
  bool is_idle() const { return requests_in_progress_ == 0; }

 private:
  asio::awaitable<void> serve(asio::ip::tcp::socket socket);

  asio::ip::tcp::acceptor acceptor_;
  std::uint16_t port_ = acceptor_.local_endpoint().port();
  Handler handler_;
  std::size_t requests_in_progress_ = 0;
  octet::tcp::Connections connections_;
};

}  // namespace octet::http
