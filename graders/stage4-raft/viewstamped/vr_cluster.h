#pragma once

#include <map>
#include <optional>
#include <vector>

#include "graders/stage4-raft/challenges/term_logs.h"
#include "graders/stage4-raft/challenges/watched_log.h"
#include "stage4-raft/api/solution.h"

namespace octet::vr::grader {

using namespace raft::grader;

/// Viewstamped Replication cluster that checks the rules of 4k after every step.
class VrCluster : public CheckedLogCluster {
 public:
  VrCluster(World& world, std::size_t size) : VrCluster(world, {servers_of_size(size)}) {}
  VrCluster(World& world, const Config& config);

  std::uint64_t promise_fingerprint(NodeId id) const override {
    return status(id).is_recovering ? 1 : 0;
  }
  bool has_disks() const override { return false; }

  /// Waits for a stable primary, and returns all replicas in order of succession, starting with
  /// that primary.
  std::vector<NodeId> wait_for_a_view();

  /// Crashes and restarts a replica, after letting it handle any events that are already due.
  void restart(NodeId id) {
    world_.run_for(Duration());
    world_.crash(id);
    world_.restart(id);
  }

  /// Runs until the replica has recovered, which requires enough reachable peers to form a
  /// majority.
  void wait_until_recovered(NodeId id);

 private:
  bool holds(NodeId id, const Committed& committed) const override;
  void observe(const StepOf<View>& step);
  void check_disk(const StepOf<View>& step);
  void check_primary(NodeId id, const Status& now);
  void check_earlier_views(NodeId id, const Status& now);

  TermLogChecker views_;
  /// Each replica's last observed log. While a replica recovers, we keep its pre-crash log.
  std::map<NodeId, std::vector<Entry>> logs_;
  std::optional<Term> latest_;  // the latest view that has had a primary
};

}  // namespace octet::vr::grader
