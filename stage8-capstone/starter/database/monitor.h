#pragma once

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
  // Your members.
};

}  // namespace octet::service
