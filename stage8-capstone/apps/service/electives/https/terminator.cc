// The only file that includes asio::ssl, which compiles slowly.
#include "stage8-capstone/apps/service/electives/https/terminator.h"

#include <array>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/redirect_error.hpp>
#include <asio/ssl.hpp>
#include <asio/write.hpp>
#include <memory>
#include <utility>

#include "runtime/tcp/accept.h"
#include "runtime/tcp/connections.h"

namespace octet::service::app {
namespace {

using Socket = asio::ip::tcp::socket;

auto into(asio::error_code& error) {
  return asio::redirect_error(asio::use_awaitable, error);
}

/// Relays bytes with backpressure, returning the read error that stopped the copy, or no error if a
/// write failed.
template <class From, class To>
asio::awaitable<asio::error_code> copy_bytes(From& from, To& to) {
  std::array<char, 16 << 10> bytes;  // the maximum TLS record size
  for (asio::error_code error; !error;) {
    const std::size_t size = co_await from.async_read_some(asio::buffer(bytes), into(error));
    if (error) co_return error;
    co_await asio::async_write(to, asio::buffer(bytes, size), into(error));
  }
  co_return asio::error_code();
}

/// Owns the TLS and plaintext connections for one client, for as long as any coroutine uses them.
struct Tunnel : std::enable_shared_from_this<Tunnel> {
  Tunnel(Socket socket, asio::ssl::context& tls)
      : client(std::move(socket), tls),
        server(client.get_executor()),
        timer(client.get_executor()) {}

  /// Cancels all pending operations, ignoring errors from sockets that are already closed.
  void close() {
    asio::error_code ignored;
    client.next_layer().close(ignored);
    server.close(ignored);
  }

  void close_after(Clock::duration time) {
    timer.expires_after(time);
    timer.async_wait([weak = weak_from_this()](asio::error_code cancelled) {
      if (const auto tunnel = weak.lock(); tunnel && !cancelled) tunnel->close();
    });
  }

  asio::ssl::stream<Socket> client;
  Socket server;
  Timer timer;
};

/// We leave the tunnel open for responses if the client half-closes or the server stops reading.
asio::awaitable<void> relay_requests(std::shared_ptr<Tunnel> tunnel) {
  asio::error_code error = co_await copy_bytes(tunnel->client, tunnel->server);
  if (error == asio::error::eof) tunnel->server.shutdown(Socket::shutdown_send, error);
  if (error) tunnel->close();
}

/// We shut TLS down cleanly only if the server closed cleanly, which allows the client to detect a
/// truncated response.
asio::awaitable<void> relay_responses(std::shared_ptr<Tunnel> tunnel, Clock::duration timeout) {
  asio::error_code error = co_await copy_bytes(tunnel->server, tunnel->client);
  tunnel->close_after(timeout);
  if (error == asio::error::eof) co_await tunnel->client.async_shutdown(into(error));
  tunnel->close();
}

struct Terminator {
  asio::awaitable<void> serve(std::shared_ptr<Tunnel> tunnel) {
    const bool is_secure = co_await handshake(tunnel);
    if (!is_secure) co_return;

    co_await tunnel->server.async_connect(config.server, asio::use_awaitable);
    tunnel->server.set_option(asio::ip::tcp::no_delay(true));

    asio::co_spawn(acceptor.get_executor(), relay_requests(tunnel), asio::detached);
    co_await relay_responses(tunnel, config.handshake_timeout);
  }

  /// Limits both the duration and the number of handshakes, to prevent silent clients from
  /// exhausting our file descriptors.
  asio::awaitable<bool> handshake(std::shared_ptr<Tunnel> tunnel) {
    tunnel->client.next_layer().set_option(asio::ip::tcp::no_delay(true));
    tunnel->close_after(config.handshake_timeout);
    const octet::tcp::Connections::Entry stranger(handshakes, tunnel->client.next_layer());

    asio::error_code error;
    co_await tunnel->client.async_handshake(asio::ssl::stream_base::server, into(error));
    tunnel->timer.cancel();
    co_return !error;
  }

  asio::ip::tcp::acceptor acceptor;
  TlsConfig config;
  asio::ssl::context tls{asio::ssl::context::tls_server};
  octet::tcp::Connections handshakes{config.max_handshakes};
};

/// If serve() throws, only that client's connections are closed.
asio::awaitable<void> accept_clients(std::unique_ptr<Terminator> terminator) {
  const std::function<void(Socket)> serve = [&](Socket socket) {
    const auto tunnel = std::make_shared<Tunnel>(std::move(socket), terminator->tls);
    asio::co_spawn(terminator->acceptor.get_executor(), terminator->serve(tunnel), asio::detached);
  };
  co_await octet::tcp::accept_each(terminator->acceptor, serve);
}

}  // namespace

void terminate_tls(asio::ip::tcp::acceptor acceptor, const TlsConfig& config) {
  const auto executor = acceptor.get_executor();
  std::unique_ptr<Terminator> terminator(new Terminator{std::move(acceptor), config});
  terminator->tls.use_certificate_chain_file(config.certificate.file());
  terminator->tls.use_private_key_file(config.certificate.key_file(), asio::ssl::context::pem);

  asio::co_spawn(executor, accept_clients(std::move(terminator)), asio::detached);
}

}  // namespace octet::service::app
