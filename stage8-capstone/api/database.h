#pragma once

#include <chrono>
#include <cstdint>
#include <vector>

#include "runtime/clock.h"
#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 8g: a primary database server and its replicas (Kleppmann 2017, chapters 5 and 8). The
/// primary handles all writes, and a write is acknowledged once a majority of the servers has it.
/// Numbers in parentheses refer to the rules of lesson 8g.
namespace octet::service {

using operators::operator==, operators::operator<<;

/// Number of writes stored on a server. Those writes are always a prefix of the primary's.
using Position = std::uint64_t;

/// Identifies a client's connection to the balancer.
using SessionId = std::uint64_t;

struct Roles {
  NodeId primary;
  std::vector<NodeId> replicas;
  std::uint64_t epoch = 1;  // increases when another server becomes the primary
};

enum class Statement : std::uint8_t {
  read,
  write,
  begin,            // starts a read-write transaction
  begin_read_only,  // starts a read-only transaction
  end,              // commit or rollback
};

struct MonitorConfig {
  std::vector<NodeId> servers;  // the first is the initial primary
  /// The primary can be replaced once it has been silent for this long (8g.6).
  Clock::duration failover_timeout = std::chrono::seconds(3);
  /// The maximum clock skew between any two machines, including the monitor (8g.5).
  Clock::duration max_clock_error = std::chrono::milliseconds(100);
};

/// Sent by the monitor to allow `server` to accept writes until the server's own clock reaches
/// `until`.
struct Lease {
  NodeId server;
  std::uint64_t epoch = 0;
  Clock::time_point until;
};

}  // namespace octet::service
