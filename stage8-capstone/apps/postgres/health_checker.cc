#include "stage8-capstone/apps/postgres/health_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <chrono>

#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app::postgres {
namespace {

using namespace std::chrono_literals;

constexpr auto interval = 100ms;

/// Returns four columns: whether the server is a replica, the position up to which it has stored
/// the write-ahead log (WAL), the position visible to readers, and the primary that it follows.
constexpr const char* status_query =
    "select pg_is_in_recovery(), stored - pg_lsn '0/0', visible - pg_lsn '0/0', "
    "current_setting('primary_conninfo') from (select "
    "case when pg_is_in_recovery() then greatest(pg_last_wal_receive_lsn(), "
    "pg_last_wal_replay_lsn()) else pg_current_wal_lsn() end as stored, "
    "case when pg_is_in_recovery() then pg_last_wal_replay_lsn() "
    "else pg_current_wal_lsn() end as visible) as positions";

/// Terminates writes that are blocked on synchronous replication, which would otherwise hold the
/// connections that reads need.
constexpr const char* end_waiting_writes =
    "select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'";

/// Lists `primary` first, as MonitorConfig requires.
std::vector<NodeId> all_servers(NodeId primary) {
  std::vector<NodeId> servers = {primary};
  for (std::uint32_t id = 1; id <= Layout::servers; ++id) {
    if (primary != id) servers.emplace_back(id);
  }
  return servers;
}

}  // namespace

HealthChecker::HealthChecker(asio::io_context& io, const Layout& layout, Pool& pool)
    : layout_(layout), pool_(pool) {
  lease_.server = layout_.primary();
  const std::vector<NodeId> all = all_servers(lease_.server);
  roles_ = {.primary = lease_.server, .replicas = {all.begin() + 1, all.end()}, .epoch = 0};
  router_ = make_router(roles_);
  monitor_ = make_monitor({.servers = all});

  for (const NodeId id : all) {
    servers_[id].client = std::make_unique<Client>(
        io, fmt::format("host=127.0.0.1 port={} user=postgres password={} dbname=postgres "
                        "sslmode=disable gssencmode=disable",
                        layout_.port_of(id), layout_.password()));
    asio::co_spawn(io, poll(id), asio::detached);
  }
  asio::co_spawn(io, run_monitor(), asio::detached);
}

bool HealthChecker::is_writable() const {
  const bool has_lease = roles_.epoch == lease_.epoch && Clock::now() < lease_.until;
  return has_lease && is_up(roles_.primary) && !has_no_replica();
}

std::optional<Position> HealthChecker::position_after(Clock::time_point time) const {
  if (polled_at_ <= time) return std::nullopt;
  return servers_.at(lease_.server).position;
}

asio::awaitable<void> HealthChecker::poll(NodeId id) {
  for (;;) {
    try {
      co_await poll_once(id);
    } catch (const std::exception&) {  // the server is down or still starting
      mark_down(id);
    }
    co_await wait_for(interval);
  }
}

asio::awaitable<void> HealthChecker::poll_once(NodeId id) {
  Server& server = servers_.at(id);
  const Clock::time_point asked_at = Clock::now();
  const Values none;
  const Rows rows = co_await server.client->query(status_query, none);
  const Values& answer = rows.at(0);

  server.is_replica = answer.at(0) == "t";
  const Position stored = std::stoull(answer.at(1));
  const bool is_old_primary = !server.is_replica && id != lease_.server;
  if (is_old_primary) {  // it must be restarted as a replica
    mark_down(id);
    co_return;
  }

  server.is_up = true;
  server.last_heartbeat = Clock::now();
  server.position = std::stoull(answer.at(2));
  router_->reported(id, server.position);
  monitor_->on_heartbeat(id, stored, server.last_heartbeat);
  assign_roles();

  if (server.is_replica) {
    co_await reconcile(id, answer.at(3));
  } else {
    polled_at_ = asked_at;
    if (has_no_replica()) co_await server.client->query(end_waiting_writes, none);
  }
}

/// Promotes replica `id` if the monitor has chosen it, and otherwise ensures that it follows the
/// current primary.
asio::awaitable<void> HealthChecker::reconcile(NodeId id, const std::string& primary_conninfo) {
  Client& client = *servers_.at(id).client;
  const Values none;
  if (id == lease_.server) {
    co_await client.query("select pg_promote(false)", none);
    co_return;
  }
  const std::string port = fmt::format("port={}", layout_.port_of(lease_.server));
  if (primary_conninfo.contains(port)) co_return;
  const std::string follow =
      fmt::format("alter system set primary_conninfo = 'host=127.0.0.1 {} user=postgres'", port);
  co_await client.query(follow.c_str(), none);
  co_await client.query("select pg_reload_conf()", none);
}

/// Updates the router with the live replicas, and with a new primary once the promotion is
/// complete.
void HealthChecker::assign_roles() {
  Roles roles = roles_;
  if (is_up(lease_.server) && !is_replica(lease_.server)) {
    roles.primary = lease_.server;
    roles.epoch = lease_.epoch;
  }

  roles.replicas.clear();
  for (const auto& [id, server] : servers_) {
    if (is_replica(id)) roles.replicas.push_back(id);
  }
  if (roles.replicas.empty()) roles.replicas = {roles.primary};  // the primary also serves reads

  if (roles.epoch == roles_.epoch && roles.replicas == roles_.replicas) return;
  roles_ = roles;
  router_->set_roles(roles_);
}

void HealthChecker::suspect(NodeId server) {
  servers_.at(server).is_up = false;
  assign_roles();
}

/// Closes all connections to a failed server so that no session is left waiting for it.
void HealthChecker::mark_down(NodeId id) {
  pool_.disconnect_all(id);
  suspect(id);
}

asio::awaitable<void> HealthChecker::run_monitor() {
  const Clock::duration failover_timeout = MonitorConfig().failover_timeout;
  const Clock::time_point begin = Clock::now();
  for (;;) {
    co_await wait_for(interval);

    const Clock::time_point now = Clock::now();
    for (auto& [id, server] : servers_) {
      if (now - server.last_heartbeat > failover_timeout) mark_down(id);
    }

    // At startup, we avoid failing over merely because the primary is the last server to come up.
    const bool knows_primary = servers_.at(lease_.server).is_up || now - begin > failover_timeout;
    if (!knows_primary) continue;

    for (const Lease& lease : monitor_->tick(now)) {
      if (lease.server != lease_.server) {
        layout_.set_primary(lease.server);
        mark_down(lease_.server);
      }
      lease_ = lease;
    }
  }
}

std::vector<ServerStatus> HealthChecker::statuses() const {
  std::vector<ServerStatus> all;
  const Position written = servers_.at(roles_.primary).position;
  for (const auto& [id, server] : servers_) {
    if (server.last_heartbeat == Clock::time_point()) continue;
    all.push_back({.name = layout_.name_of(id),
                   .requests = server.requests,
                   .is_primary = id == roles_.primary,
                   .lag_bytes = written - std::min(written, server.position)});
  }
  return all;
}

}  // namespace octet::service::app::postgres
