// Your own tests: ./lab grade 6 --my-tests (docs/learn/testing.md). This example needs part 6b.
#include "graders/harness/my_test.h"
#include "graders/harness/world/simulate.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::mapreduce {
namespace {

using namespace std::chrono_literals;

MY_TEST(AWorkerCrashes, "the job ends although a worker crashes in its first task") {
  grading::simulate({.runs = 20}, [](sim::World& world) {
    const ClusterConfig config{.coordinator = 1};
    world.add(1, [=] { return make_coordinator(config); });
    for (const NodeId id : {2, 3}) world.add(id, [=] { return make_worker(config); });
    world.listen<WorkerOutput>(2, [&](const WorkerOutput&) { world.crash(2); });
    world.listen<WorkerOutput>(3, [&](const WorkerOutput& output) {
      if (!std::holds_alternative<Execute>(output)) return;
      world.at(world.now() + 200ms, [&] { world.input(3, WorkerInput(Executed{.records = 10})); });
    });

    world.input(1, CoordinatorInput(StartJob{.splits = {{2}, {3}}, .reduce_tasks = 1}));
    world.run_for(20s);

    const auto outputs = world.outputs<CoordinatorOutput>(1);
    ASSERT_EQ(outputs.size(), 1u);
    EXPECT_EQ(std::get<JobDone>(outputs.front()).records, 30u) << "three tasks, each counted once";
  });
}

}  // namespace
}  // namespace octet::mapreduce
