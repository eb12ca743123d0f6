#include "stage8-capstone/apps/postgres/pool.h"

#include <algorithm>
#include <asio/redirect_error.hpp>
#include <iterator>
#include <utility>

#include "runtime/check.h"

namespace octet::service::app::postgres {
namespace {

void prune_closed(std::vector<std::weak_ptr<ServerConnection>>& connections) {
  std::erase_if(connections, [](const auto& connection) { return connection.expired(); });
}

}  // namespace

Pool::Pool(asio::io_context& io, Layout layout, std::size_t max_connections)
    : io_(io),
      layout_(std::move(layout)),
      max_connections_(max_connections),
      pooler_(make_pooler(max_connections)) {}

Task<void> Pool::wait_for_slot(SessionId session) {
  Timer wakeup(io_, Clock::time_point::max());
  waiting_[session] = &wakeup;
  asio::error_code cancelled;
  co_await wakeup.async_wait(asio::redirect_error(use_task, cancelled));
}

void Pool::release_slot(SessionId session) {
  const auto next = pooler_->release(session);
  if (!next) return;
  const auto wakeup = waiting_.extract(*next);
  OCTET_CHECK(!wakeup.empty(), "the pooler must choose a session that is waiting");
  wakeup.mapped()->cancel();
}

bool Pool::pin() {
  if (pinned_ >= max_connections_ / 2) return false;
  ++pinned_;
  return true;
}

/// To avoid resets, we don't take another session's connection unless the pool is full. Ties go to
/// the most recently used connection, because each connection is a server process and fewer active
/// processes make better use of CPU caches.
std::shared_ptr<ServerConnection> Pool::idle(NodeId server, const std::string& startup,
                                             SessionId session) {
  enum Choice { own, clean, foreign, unusable };
  auto& [idle, all] = server_pools_[server];
  const auto choice = [&](const std::shared_ptr<ServerConnection>& connection) {
    if (connection->startup() != startup) return unusable;
    return !connection->needs_reset ? clean : connection->user == session ? own : foreign;
  };

  const auto best = std::ranges::min_element(idle.rbegin(), idle.rend(), {}, choice);
  if (best == idle.rend() || choice(*best) == unusable) return nullptr;

  prune_closed(all);
  if (choice(*best) == foreign && all.size() < max_connections_) return nullptr;

  auto connection = std::move(*best);
  idle.erase(std::next(best).base());
  return connection;
}

Task<std::shared_ptr<ServerConnection>> Pool::open(NodeId server, const std::string& startup) {
  auto& all = server_pools_[server].all;
  prune_closed(all);
  auto connection = std::make_shared<ServerConnection>(io_, startup);
  all.push_back(connection);
  co_await connection->open(layout_.endpoint_of(server));
  co_return connection;
}

void Pool::release_connection(NodeId server, std::shared_ptr<ServerConnection> connection) {
  if (!connection->is_open() || connection->is_cancelled) return;
  auto& idle = server_pools_[server].idle;
  idle.push_back(std::move(connection));
  if (idle.size() > max_connections_) idle.erase(idle.begin());
}

Task<void> Pool::clean(SessionId session) {
  for (auto& [server, server_pool] : server_pools_) {
    const auto last = std::ranges::find_if(server_pool.idle, [&](const auto& connection) {
      return connection->user == session && connection->needs_reset;
    });
    if (last == server_pool.idle.end()) continue;
    const auto connection = std::move(*last);
    server_pool.idle.erase(last);
    co_await connection->reset();
    release_connection(server, connection);
  }
}

void Pool::disconnect_all(NodeId server) {
  ServerPool& server_pool = server_pools_[server];
  server_pool.idle.clear();
  for (const std::weak_ptr<ServerConnection>& connection : server_pool.all) {
    if (const auto open = connection.lock()) open->close();
  }
  server_pool.all.clear();
}

}  // namespace octet::service::app::postgres
