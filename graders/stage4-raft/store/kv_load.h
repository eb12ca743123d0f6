#pragma once

#include "graders/stage4-raft/store/kv_cluster.h"

namespace octet::kv::grader {

/// Makes a random call at a random client, every `every` until `until`. All calls use a few keys.
/// Skips a call while many are in flight.
void schedule_calls(sim::World& world, KvCluster& cluster, Duration every, Duration until);

}  // namespace octet::kv::grader
