#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <utility>

#include "runtime/http/allowed_hosts.h"
#include "runtime/http/message.h"
#include "runtime/tcp/connections.h"

namespace octet::http {

/// HTTP server for applications, which handles one request at a time per connection. It limits
/// heads to 64 KiB and bodies to 1 MiB, responding with 431 or 413 beyond that. To keep other
/// websites out, it responds with 403 to a request for a foreign host (allowed_hosts.h), and to a
/// cross-site request other than GET or HEAD.
class Server {
 public:
  using Handler = std::function<asio::awaitable<Response>(const Request&)>;

  /// Starts listening immediately, throwing std::system_error on failure.
  Server(asio::io_context& io, const asio::ip::tcp::endpoint& at, Handler handler)
      : Server({io, at}, std::move(handler)) {}

  /// Serves the connections of an acceptor that is already listening.
  Server(asio::ip::tcp::acceptor acceptor, Handler handler);

  std::uint16_t port() const { return port_; }

  /// See AllowedHosts. This is implied by listening beyond the loopback, so it is only needed
  /// behind a proxy that does so.
  void open_to_network() { hosts_.open_to_network(); }

  /// Refuses new connections, and closes each of the others after its next response.
  void stop_accepting() { acceptor_.close(); }

  /// Whether every complete request has been answered.
  bool is_idle() const { return requests_in_progress_ == 0; }

 private:
  asio::awaitable<void> serve(asio::ip::tcp::socket socket);

  asio::ip::tcp::acceptor acceptor_;
  std::uint16_t port_ = acceptor_.local_endpoint().port();
  Handler handler_;
  AllowedHosts hosts_;
  std::size_t requests_in_progress_ = 0;
  octet::tcp::Connections connections_;
};

}  // namespace octet::http
