#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "runtime/clock.h"
#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/postgres/client.h"
#include "stage8-capstone/apps/postgres/layout.h"
#include "stage8-capstone/apps/postgres/pool.h"
#include "stage8-capstone/apps/postgres/processes.h"

namespace octet::service::app::postgres {

/// Asks the database servers ten times a second how far they are, and tells the router and the
/// monitor of part 8g. When the monitor chooses another primary, this class promotes that server.
///
/// PostgreSQL has no leases. The balancer keeps them in its place: it passes writes on only while
/// the primary's lease is valid. A program that connects to an old primary directly still reaches
/// it, but its writes are never acknowledged: no replica copies them any more.
class HealthChecker {
 public:
  HealthChecker(asio::io_context& io, const Layout& layout, Pool& pool);

  AnyRouter& router() { return *router_; }

  /// Whether this server answers.
  bool is_up(NodeId server) const { return servers_.at(server).is_up; }
  bool is_replica(NodeId server) const { return is_up(server) && servers_.at(server).is_replica; }

  /// Whether the primary has a valid lease, and a replica that copies what it writes.
  bool is_writable() const;

  /// A connection to this server has broken. Nobody reads there until it answers again.
  void suspect(NodeId server);

  /// A position that covers every write that was acknowledged before this time. Nothing if the
  /// primary has not been asked since then.
  std::optional<Position> position_after(Clock::time_point time) const;

  /// Counts an answer of this server.
  void count_request(NodeId server) { ++servers_.at(server).requests; }

  /// The servers that have answered at least once.
  std::vector<ServerStatus> statuses() const;

 private:
  struct Server {
    std::unique_ptr<Client> client;
    Clock::time_point last_heartbeat = {};
    bool is_up = false;
    bool is_replica = false;
    Position position = 0;  // what its readers see
    std::uint64_t requests = 0;
  };

  asio::awaitable<void> poll(NodeId id);
  asio::awaitable<void> poll_once(NodeId id);
  asio::awaitable<void> reconcile(NodeId id, const std::string& primary_conninfo);
  asio::awaitable<void> run_monitor();
  void assign_roles();
  bool has_no_replica() const { return roles_.replicas.front() == roles_.primary; }
  void mark_down(NodeId id);

  Layout layout_;
  Pool& pool_;
  std::map<NodeId, Server> servers_;
  std::unique_ptr<AnyRouter> router_;
  std::unique_ptr<AnyMonitor> monitor_;
  Lease lease_;
  Roles roles_;                       // as the router knows them
  Clock::time_point polled_at_ = {};  // when the primary was asked for its position
};

}  // namespace octet::service::app::postgres
