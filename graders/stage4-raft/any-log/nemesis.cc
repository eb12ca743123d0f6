#include "graders/stage4-raft/any-log/nemesis.h"

namespace octet::raft::grader {

grading::Nemesis nemesis_of(World& world, LogCluster& cluster) {
  grading::Nemesis nemesis{.nodes = cluster.servers(), .timeout = cluster.election_timeout()};
  if (!cluster.has_disks()) {
    nemesis.faults.erase(grading::FaultKind::crash_in_handler);
    nemesis.may_crash = [&](NodeId id) { return cluster.may_crash(id); };
  }

  nemesis.workload = {
      [&](NodeId at, Random& random) { cluster.propose(at, /*bytes=*/random.below(30)); }};
  nemesis.phase = [&](NodeId id) {
    const Status now = cluster.status(id);
    return hash_of(encode(now.role) + encode(now.term)) ^ cluster.promise_fingerprint(id);
  };
  nemesis.leaders = [&] { return cluster.leaders(); };

  nemesis.is_quorum = [&](std::vector<NodeId> servers) {
    std::erase_if(servers, [&](NodeId id) {
      return !cluster.has_disks() && (!world.is_up(id) || cluster.status(id).is_recovering);
    });
    return servers.size() >= cluster.majority();
  };

  nemesis.expect_progress = [&](const std::vector<NodeId>& healthy) {
    if (healthy == cluster.servers()) {
      cluster.expect_agreement();
    } else {
      cluster.expect_progress(healthy);
    }
  };
  return nemesis;
}

}  // namespace octet::raft::grader
