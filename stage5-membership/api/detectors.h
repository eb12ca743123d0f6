#pragma once

#include <chrono>
#include <cstddef>
#include <set>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 5a: failure detectors. Because a slow node is indistinguishable from a crashed one, a
/// detector can only suspect a crash (Chandra and Toueg 1996). Numbers in parentheses refer to the
/// rules of lesson 5a.
namespace octet::membership {

using operators::operator==, operators::operator<<;

/// Configuration for Heartbeats, a failure detector that uses a fixed timeout.
struct HeartbeatConfig {
  std::vector<NodeId> nodes = {};  // all nodes that monitor each other, including this one
  Duration heartbeat_interval = std::chrono::milliseconds(100);
  /// How long a peer has to be silent before being suspected (5a.1).
  Duration timeout = std::chrono::milliseconds(500);
  bool operator==(const HeartbeatConfig&) const = default;
};

/// Output reporting that `node` has been silent for too long.
struct Suspected {
  NodeId node;
  bool operator==(const Suspected&) const = default;
};
/// Output that withdraws a suspicion after a heartbeat has arrived from `node`.
struct Trusted {
  NodeId node;
  bool operator==(const Trusted&) const = default;
};
using HeartbeatOutput = std::variant<Suspected, Trusted>;

struct HeartbeatView {
  std::set<NodeId> suspected;
};

/// Configuration for PhiDetector, an accrual failure detector that estimates how likely a crash is
/// based on the observed intervals between heartbeats (Hayashibara et al. 2004).
struct PhiConfig {
  std::size_t window = 100;  // number of recent intervals to use, at least 1 (5a.7)
  Duration first_interval = std::chrono::milliseconds(100);  // assumed until the first heartbeat
  /// Lower bound on the standard deviation of the intervals, which must be positive (5a.6).
  Duration min_deviation = std::chrono::milliseconds(10);
};

}  // namespace octet::membership
