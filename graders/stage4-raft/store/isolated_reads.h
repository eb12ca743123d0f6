#pragma once

#include "graders/stage4-raft/store/kv_cluster.h"

namespace octet::kv::grader {

/// Checks for stale reads by alternately isolating the leader and a follower.
void read_at_isolated_servers(World& world, raft::Reads reads);

}  // namespace octet::kv::grader
