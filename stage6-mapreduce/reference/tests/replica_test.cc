#include <gtest/gtest.h>

#include "runtime/sim/world.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::topics {
namespace {

TEST(InSyncSet, AFollowerInACrashLoopIsRemoved) {
  const std::set<NodeId> all = {1, 2, 3};
  std::set<NodeId> requested;
  sim::World world(1);
  for (const NodeId id : all) world.add(id, [] { return make_replica({}); });

  world.listen<Output>(1, [&](const Output& output) {
    if (const auto* const request = std::get_if<AlterIsr>(&output)) requested = request->in_sync;
  });

  // Each epoch is much shorter than max_lag, but together they last three times as long.
  for (Epoch epoch = 1; epoch <= 30; ++epoch) {
    // Neither follower lives long enough to fetch.
    world.crash(2);
    world.restart(2);
    world.crash(3);
    world.restart(3);

    world.input(1,
                Input(LeaderAndIsr{.epoch = epoch, .leader = 1, .replicas = all, .in_sync = all}));
    world.run_for(ReplicaConfig().max_lag / 10);
  }

  EXPECT_TRUE(requested.size() == 1 && requested.contains(1));
}

}  // namespace
}  // namespace octet::topics
