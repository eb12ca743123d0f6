#pragma once

#include "graders/harness/world/audit.h"
#include "graders/stage7-crdt-bft/byzantine/chain_cluster.h"

namespace octet::hotstuff::grader {

using namespace chain;

inline const Part part = {
    .id = "7g", .make_replica = grading::audited<make_replica, View>, .slows_down = true};

/// Extends the shared cluster with checks on HotStuff's views and votes.
class Cluster : public chain::Cluster {
 public:
  Cluster(sim::World& world, std::size_t size, Duration view_timeout = Config().view_timeout)
      : chain::Cluster(world, part, size, view_timeout) {
    watch_views();
  }

  /// Fails the run on any vote that breaks the rules (hotstuff_votes.cc). Pass a replica as
  /// `ignored` if it hears from sybils, whose messages we would otherwise blame on correct
  /// replicas.
  void watch_votes(std::optional<NodeId> ignored = {});
  /// Notes the view that `voter` is in now, and fails the run if `voter` later responds to a
  /// message from `leader` by voting in that view.
  void watch_late_votes(NodeId voter, NodeId leader);

  /// Returns the leader according to the correct replica with the highest view.
  NodeId leader() const {
    View latest;
    for (const NodeId id : replicas()) {
      if (!is_correct(id)) continue;
      const View view = world_.view<View>(id);
      if (view.view >= latest.view) latest = view;
    }
    return latest.leader;
  }

 private:
  void watch_views();
};

/// Finds the successor of `leader` by watching one rotation, or picks any other replica if leaders
/// don't rotate.
inline NodeId successor_of(World& world, const Cluster& cluster, NodeId leader) {
  constexpr Duration max_rotation_time = 5s;
  const auto leads = [&] { return cluster.leader() == leader; };
  world.run_until(leads, cluster.liveness_timeout());
  world.run_until([&] { return !leads(); }, max_rotation_time);
  const NodeId next = cluster.leader();

  // Return to the turn of `leader`, where the caller's scenario begins.
  world.run_until(leads, max_rotation_time);
  return next == leader ? cluster.without({leader}).front() : next;
}

}  // namespace octet::hotstuff::grader
