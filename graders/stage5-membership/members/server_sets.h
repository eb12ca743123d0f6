#pragma once

#include <cstddef>
#include <set>
#include <vector>

#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

namespace octet::raft::grader {

/// Returns the cluster's first `count` servers, which begin with the initial members.
inline std::set<NodeId> first_servers(const SnapshotCluster& cluster, std::size_t count) {
  const std::vector<NodeId> servers = grading::first_of(cluster.servers(), count);
  return {servers.begin(), servers.end()};
}

inline std::set<NodeId> members_and_spares(const SnapshotCluster& cluster) {
  return first_servers(cluster, cluster.servers().size());
}

}  // namespace octet::raft::grader
