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
  for (Epoch epoch = 1; epoch <= 30; ++epoch) {
    world.crash(2).restart(2).crash(3).restart(3);  // neither lives long enough to fetch
    world.input(1, Input(LeaderAndIsr{epoch, 1, all, all}));
    world.run_for(ReplicaConfig().max_lag / 10);
  }
  EXPECT_TRUE(requested.size() == 1 && requested.contains(1));
}

TEST(InSyncSet, ALeaderThatMissedAnEpochKeepsHealthyFollowers) {
  const std::set<NodeId> all = {1, 2, 3};
  sim::World world(1);
  for (const NodeId id : all) world.add(id, [] { return make_replica({}); });
  const auto announce = [&](Epoch epoch, NodeId leader, const std::set<NodeId>& recipients) {
    for (const NodeId id : recipients)
      world.input(id, Input(LeaderAndIsr{epoch, leader, all, all}));
    world.run_for(2 * ReplicaConfig().max_lag);
  };
  announce(1, 1, all);
  announce(2, 2, {2, 3});
  announce(3, 1, all);
  for (const Output& output : world.outputs<Output>(1)) {
    const auto* const request = std::get_if<AlterIsr>(&output);
    EXPECT_FALSE(request != nullptr && request->epoch == 3);
  }
}

TEST(HighWatermark, ADeposedLeaderDoesNotAcknowledgeWhatItHasTrimmed) {
  const std::set<NodeId> all = {1, 2};
  const Duration pause = ReplicaConfig().retry_interval;
  sim::World world(1);
  for (const NodeId id : all) world.add(id, [] { return make_replica({}); });
  world.input(1, Input(LeaderAndIsr{1, 1, all, all})).run_for(pause);
  world.input(2, Input(LeaderAndIsr{3, 2, all, {2}})).run_for(pause);
  // Both append a batch at offset 0, but only replica 2 can commit it.
  for (const NodeId id : all) world.input(id, Input(Append{1, Acks::all, Batch()})).run_for(pause);
  world.input(1, Input(Trim{1})).run_for(pause);
  world.input(1, Input(LeaderAndIsr{2, 1, all, all})).run_for(pause);  // a delayed decision
  for (const Output& output : world.outputs<Output>(1)) {
    EXPECT_FALSE(std::holds_alternative<Appended>(output));
  }
}

}  // namespace
}  // namespace octet::topics
