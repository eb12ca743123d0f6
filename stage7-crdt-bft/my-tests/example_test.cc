// Your own tests: ./lab grade 7 --my-tests (docs/learn/testing.md). This example needs part 7d.
#include "graders/harness/my_test.h"
#include "graders/harness/world/simulate.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::deltas {
namespace {

using namespace std::chrono_literals;

MY_TEST(AnAddWins, "an element stays if one node adds it while another one removes it") {
  grading::simulate({.runs = 20}, [](sim::World& world) {
    world.add(1, [] { return make_replica({.neighbors = {2}}); });
    world.add(2, [] { return make_replica({.neighbors = {1}}); });
    world.input(1, Input(Add{"milk"})).run_for(1s);

    world.isolate(1);
    world.input(1, Input(Remove{"milk"}));
    world.input(2, Input(Add{"milk"}));
    world.run_for(1s);
    world.heal();
    world.run_for(10s);

    EXPECT_TRUE(world.view<View>(1).elements.contains("milk"));
    EXPECT_TRUE(world.view<View>(2).elements.contains("milk"));
  });
}

}  // namespace
}  // namespace octet::deltas
