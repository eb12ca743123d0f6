#include <gtest/gtest.h>

#include "runtime/sim/world.h"
#include "stage5-membership/api/solution.h"

namespace octet::membership {
namespace {

using namespace std::chrono_literals;

TEST(Suspicion, StopsWaitingForAMemberThatFailsMeanwhile) {
  const std::vector<NodeId> all = {1, 2, 3};
  const SwimConfig config{.seeds = all, .suspicion_periods = 100, .lifeguard = true};
  sim::World world(1);
  for (const NodeId id : all) world.add(id, [=] { return make_member(config); });

  world.run_for(30s);
  world.crash(3);
  world.run_for(30s);
  world.crash(2);
  world.run_for(150s);

  EXPECT_TRUE(world.view<SwimView>(1).members.at(2).status == Status::failed);
}

}  // namespace
}  // namespace octet::membership
