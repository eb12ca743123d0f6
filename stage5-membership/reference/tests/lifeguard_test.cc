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
  world.run_for(30s);  // the members find each other

  // Member 2 crashes while member 3 is still only suspected. Once member 3 has failed, nobody is
  // left who could confirm the suspicion of member 2.
  world.crash(3);
  world.run_for(30s);
  world.crash(2);

  // This exceeds the shortest suspicion timeout, which applies when no confirmation can come.
  world.run_for(150s);

  EXPECT_TRUE(world.view<SwimView>(1).members.at(2).status == Status::failed);
}

}  // namespace
}  // namespace octet::membership
