#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/redirect_error.hpp>
#include <chrono>
#include <cstdlib>
#include <exception>
#include <map>
#include <random>
#include <utility>

#include "runtime/http/server.h"
#include "runtime/net/resolve.h"
#include "runtime/tcp/connections.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/postgres/processes.h"
#include "stage8-capstone/apps/postgres/session.h"

namespace octet::service::app::postgres {
namespace {

using asio::ip::tcp;

/// Number of sessions that can hold a connection at a time. More would not improve throughput,
/// which is limited by the server's processors.
constexpr std::size_t pool_size = 20;

/// Tracks all client sessions so that we can route cancel requests, which arrive on a separate
/// connection and identify the session by a secret key.
class Clients {
 public:
  Clients(asio::io_context& io, Pool& pool, HealthChecker& health)
      : io_(io), pool_(pool), health_(health) {
    asio::co_spawn(io, check_clients(), asio::detached);
  }

  /// Serves one client until it disconnects.
  Task<void> serve(Stream::Socket socket);

 private:
  Task<std::string> handshake(ClientConnection& client);
  std::string new_key();
  Task<void> check_clients();

  asio::io_context& io_;
  Pool& pool_;
  HealthChecker& health_;
  octet::tcp::Connections strangers_;  // clients that have not completed the handshake
  SessionId last_ = 0;
  std::map<std::string, Session*> sessions_;  // by cancel key
  std::random_device random_;
};

Task<std::string> Clients::handshake(ClientConnection& client) {
  const octet::tcp::Connections::Entry stranger(strangers_, [&] { client.close(); });
  co_return co_await client.handshake();
}

Task<void> Clients::serve(Stream::Socket socket) {
  ClientConnection client(std::move(socket));
  const std::string startup = co_await handshake(client);
  if (startup.empty()) co_return;

  if (startup_code(startup) == cancel_request) {
    // The key follows the length and the code, which take four bytes each.
    const auto found = sessions_.find(startup.substr(8));
    const std::shared_ptr<ServerConnection> connection =
        found == sessions_.end() ? nullptr : found->second->connection();
    if (connection) co_await connection->cancel();
    co_return;
  }

  const SessionId id = ++last_;
  const std::string key = new_key();
  {
    Session session(pool_, health_, id, std::move(client), startup);
    sessions_[key] = &session;
    try {
      co_await session.run(key);
    } catch (const std::exception&) {  // NOLINT(bugprone-empty-catch): a client broke the protocol
    }
    sessions_.erase(key);
  }

  co_await pool_.clean(id);
}

/// Generates an unguessable eight-byte cancel key.
std::string Clients::new_key() {
  std::string key;
  while (key.size() < 8) key += static_cast<char>(random_());
  return key;
}

/// Polls for disconnected clients, since a session does not read from its client while waiting for
/// a server.
Task<void> Clients::check_clients() {
  for (;;) {
    co_await pause(io_, std::chrono::milliseconds(100));
    for (const auto& [key, session] : sessions_) session->check_client();
  }
}

/// Accepts clients once the primary is writable. Clients that connect before then wait in the
/// listen backlog.
Task<void> accept(asio::io_context& io, tcp::acceptor& acceptor, const HealthChecker& health,
                  Clients& clients) {
  while (!health.is_writable()) co_await pause(io, std::chrono::milliseconds(100));
  for (;;) {
    asio::error_code error;
    Stream::Socket client(io);
    co_await acceptor.async_accept(client, asio::redirect_error(use_task, error));
    if (error) {
      co_await pause(io, std::chrono::milliseconds(20));  // probably out of descriptors
    } else {
      asio::co_spawn(io, clients.serve(std::move(client)), asio::detached);
    }
  }
}

}  // namespace

void run_balancer(const Layout& layout, const MetricsPage& page) {
  drop_privileges();
  asio::io_context io(ASIO_CONCURRENCY_HINT_UNSAFE);  // single-threaded, so locking is disabled
  Pool pool(io, layout, pool_size);
  HealthChecker health(io, layout, pool);
  Clients clients(io, pool, health);

  tcp::acceptor acceptor(io, net::endpoint_of({layout.host, layout.port}));
  asio::co_spawn(io, accept(io, acceptor, health, clients), asio::detached);

  const http::Server metrics(io, loopback(layout.metrics_port()),
                             [&](const http::Request&) -> asio::awaitable<http::Response> {
                               co_return page(health.statuses());
                             });

  run_until_stopped(io);
  std::quick_exit(0);  // skips the destructors of interdependent sessions
}

}  // namespace octet::service::app::postgres
