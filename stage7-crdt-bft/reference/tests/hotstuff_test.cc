#include <gtest/gtest.h>

#include <chrono>
#include <vector>

#include "runtime/sim/world.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::hotstuff {
namespace {

using namespace std::chrono_literals;

/// Only two replicas are up, so the turn never ends, and only voting can advance a view.
bool votes_for_the_first_block(Duration latency) {
  const std::vector<NodeId> replicas = {1, 2, 3, 4};
  const auto keys = make_keys(replicas, Signing::simulated, 1);
  sim::World world(1, {.network = {.min_latency = latency, .max_latency = latency}});
  for (const NodeId id : {4, 3, 2, 1}) {  // the leader proposes as soon as it starts
    world.add(id, [&, id] { return make_replica({.replicas = replicas, .keys = keys.at(id)}); });
  }
  const auto first_view = world.crash(3).crash(4).view<View>(2).view;
  return world.run_for(1s).view<View>(2).view > first_view;
}

TEST(Pacemaker, AReplicaStopsVotingOnceItHasRequestedTheNextTurn) {
  EXPECT_TRUE(votes_for_the_first_block(Config().view_timeout / 2));
  EXPECT_FALSE(votes_for_the_first_block(Config().view_timeout * 2));
}

}  // namespace
}  // namespace octet::hotstuff
