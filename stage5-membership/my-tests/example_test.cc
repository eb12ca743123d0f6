// Your own tests: ./lab grade 5 --my-tests (docs/learn/testing.md). This example needs part 5a.
#include "graders/harness/my_test.h"
#include "graders/harness/world/simulate.h"
#include "stage5-membership/api/solution.h"

namespace octet::membership {
namespace {

using namespace std::chrono_literals;

MY_TEST(APauseLooksLikeACrash, "a paused node is suspected, and trusted again when it resumes") {
  grading::simulate({.runs = 20}, [](sim::World& world) {
    for (const NodeId id : {1, 2}) world.add(id, [] { return make_heartbeats({.nodes = {1, 2}}); });
    const auto is_suspected = [&] { return world.view<HeartbeatView>(1).suspected.contains(2); };

    world.run_for(1s);
    world.pause(2);
    world.run_for(1s);
    EXPECT_TRUE(is_suspected());

    world.resume(2);
    world.run_for(1s);
    EXPECT_FALSE(is_suspected());
  });
}

}  // namespace
}  // namespace octet::membership
