#pragma once

#include "graders/stage4-raft/reads.h"

namespace octet::raft::grader {

/// Expects an isolated leader not to serve reads (4e.1). We add this check to the liveness and cost
/// tests, which a leader could otherwise pass by serving every read without confirmation.
inline void expect_reads_to_need_a_majority() {
  grading::simulate_untraced(limited, [](World& world) {
    Cluster cluster(world, /*size=*/3, with_reads(Reads::index));
    Reader reader(world, cluster);
    const NodeId leader = cluster.wait_for_committing_leader();
    world.isolate(leader);
    const auto request = reader.read(leader);
    EXPECT_FALSE(
        world.run_until([&] { return reader.is_answered(request); }, cluster.heartbeats(2)))
        << name(leader) << " answers a read, although no majority has replied since it arrived"
        << cite("4e.1");
  });
}

}  // namespace octet::raft::grader
