#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "runtime/sim/world.h"
#include "runtime/text/description.h"
#include "stage5-membership/api/solution.h"

namespace octet::membership::grader {

/// Simulates nodes that monitor each other using heartbeats, and fails the run if a node reports
/// the same change twice or contradicts its own view.
class HeartbeatNodes {
 public:
  /// Adds `size` nodes and, if `absent` is set, configures one more peer that never starts.
  HeartbeatNodes(sim::World& world, std::size_t size, HeartbeatConfig config = {},
                 bool absent = false);
  HeartbeatNodes(const HeartbeatNodes&) = delete;
  HeartbeatNodes& operator=(const HeartbeatNodes&) = delete;

  const std::vector<NodeId>& ids() const { return config_.nodes; }

  /// Checks that every live node outside `cut_off` suspects exactly `nodes`, excluding itself.
  void expect_suspected(const std::set<NodeId>& nodes, const Violation& because,
                        const std::vector<NodeId>& cut_off = {});

  /// Requires every node to send to every peer in each interval until the returned object is
  /// destroyed. Nodes must not restart in the meantime.
  [[nodiscard]] sim::Observation expect_steady_heartbeats();
  /// Maximum time from a crash until the node must be suspected (5a.1).
  Duration detection_bound() const { return config_.timeout + 3 * config_.heartbeat_interval; }

 private:
  void on_output(NodeId id, const HeartbeatOutput& output);
  std::set<NodeId>& reported(NodeId id);

  sim::World& world_;
  HeartbeatConfig config_;
  /// Peers suspected according to the outputs so far, by node and incarnation.
  std::map<std::pair<NodeId, std::uint64_t>, std::set<NodeId>> reported_;
};

}  // namespace octet::membership::grader
