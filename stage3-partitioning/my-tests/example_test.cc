// Your own tests: ./lab grade 3 --my-tests (docs/learn/testing.md). This example needs part 3d.
#include "graders/harness/my_test.h"
#include "graders/harness/world/simulate.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::multi_leader {
namespace {

using namespace std::chrono_literals;

MY_TEST(BothSidesCount, "after a partition, each leader has counted each Add once") {
  const sim::NetworkOptions network{.duplication = 20_percent};
  grading::simulate({.options = {.network = network}, .runs = 20}, [](sim::World& world) {
    world.add(1, [] { return make_leader({.neighbors = {2}}); });
    world.add(2, [] { return make_leader({.neighbors = {1}}); });

    world.isolate(1);
    world.input(1, Input(Add{"likes", 3}));
    world.input(2, Input(Add{"likes", 4}));
    world.run_for(1s);
    world.heal();
    world.run_for(5s);

    for (const NodeId id : {1, 2}) {
      View view = world.view<View>(id);
      EXPECT_EQ(view.counters["likes"], 7) << "at leader " << id.value;
    }
  });
}

}  // namespace
}  // namespace octet::multi_leader
