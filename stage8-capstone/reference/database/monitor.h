#pragma once

#include <map>
#include <optional>
#include <vector>

#include "stage8-capstone/api/database.h"

namespace octet::service {

/// Decides which database server is the primary. A server takes writes only while it has a lease.
class Monitor {
 public:
  explicit Monitor(const MonitorConfig& config);

  /// A heartbeat of a server, which has all writes up to this position.
  void on_heartbeat(NodeId server, Position position, Clock::time_point now);

  /// Called ten times a second. Returns the leases to send now. They may arrive late or never.
  std::vector<Lease> tick(Clock::time_point now);

  /// The last write that can be acknowledged, because a majority of the servers has it.
  Position acknowledged() const;

 private:
  struct ServerState {
    Position position = 0;
    Clock::time_point last_heartbeat;
  };

  bool is_alive(NodeId server, Clock::time_point now) const;
  std::optional<NodeId> successor(Clock::time_point now) const;
  void forget_lost_writes();

  MonitorConfig config_;
  std::map<NodeId, ServerState> servers_;
  NodeId primary_;
  std::uint64_t epoch_ = 1;
  Clock::time_point lease_end_ = Clock::time_point::min();  // of all leases that may be valid
};

}  // namespace octet::service
