// Part 6b: a coordinator assigns tasks to workers. Start with this file, which covers basic
// scheduling and locality, and continue with crashed and slow workers (scheduling_crash_test.cc),
// network faults (scheduling_network_test.cc) and termination (scheduling_end_test.cc).

#include "graders/harness/cost.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"
#include "testing/random.h"

namespace octet::mapreduce::grader {
namespace {

GRADED_TEST(Scheduling, SmallJobs, 3,
            "a job runs its map tasks before its reduce tasks" + cite("6b.1", "6b.2")) {
  const std::vector<Workload> loads = {
      {.workers = 1, .maps = 1, .reduces = 1},
      {.workers = 1, .maps = 5, .reduces = 3},
      {.workers = 3, .maps = 2, .reduces = 5},
      {.workers = 5, .maps = 1, .reduces = 1},
      {.workers = 2, .maps = 3, .reduces = 1, .map_records = many_records},
      {.workers = 2, .maps = 0, .reduces = 2},  // no input
  };
  for (const Workload& load : loads) {
    simulate({.options = limited}, [&](World& world) {
      Cluster cluster(world, load);
      cluster.start_job();
      cluster.expect_done();
      world.run_for(1min);
    });
  }
}

GRADED_TEST(Scheduling, AllWorkersWork, 2,
            "all workers run tasks in parallel during both phases" + cite("6b.3")) {
  const std::vector<Workload> loads = {
      {.workers = 2, .maps = 12, .reduces = 8},
      {.workers = 2, .maps = 12, .reduces = 8, .task_time = 400ms},
      {.workers = 10, .maps = 60, .reduces = 40},
      {.workers = 10, .maps = 60, .reduces = 40, .task_time = 400ms},
      {.workers = 70, .maps = grading::large_count, .reduces = 2, .task_time = 1s},
      {.workers = 70, .maps = 2, .reduces = grading::large_count, .task_time = 1s},
  };
  for (const Workload& load : loads) {
    // Allow the coordinator to contact every worker whenever a task finishes.
    const std::uint64_t more = 20 * load.workers * (load.maps + load.reduces);
    simulate({.options = {.max_events = *limited.max_events + more}}, [&](World& world) {
      Cluster cluster(world, load);
      world.run_for(5s);
      cluster.start_job();
      cluster.expect_done();
    });
  }
}

GRADED_TEST(Scheduling, FewTasksRunTwice, 1,
            "when all workers are equally fast, few tasks run more than once" + cite("6b.6")) {
  std::size_t most_attempts = 0;
  for (const Duration task_time : {Duration(4s), Duration(400ms), Duration(25s)}) {
    simulate({.options = limited}, [&](World& world) {
      Cluster cluster(world, {.workers = 5, .maps = 50, .reduces = 30, .task_time = task_time});
      cluster.start_job();
      cluster.expect_done();
      cluster.expect_attempts_at_most(max_attempts_for(cluster.tasks()));
      most_attempts = std::max(most_attempts, cluster.attempts());
    });
  }
  grading::log_cost("attempts", most_attempts);
}

GRADED_TEST(Scheduling, DataLocality, 1,
            "most map tasks run on a worker that has their input" + cite("6b.4")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    const std::uint32_t maps = 60;
    Cluster cluster(world, {.workers = 6, .maps = maps, .reduces = 1});

    grading::Random random(world.seed(), "splits");
    std::vector<std::set<NodeId>> splits(maps);
    for (auto& holders : splits) {
      while (holders.size() < 2)
        holders.insert(cluster.workers()[random.below(cluster.workers().size())]);
      holders.insert({NodeId(1), NodeId(1'000)});  // workers that never appear
    }

    world.run_for(5s);
    cluster.start_job(splits);
    cluster.expect_done();

    // Toward the end of the phase, a free worker often has none of the remaining inputs (6b.4).
    cluster.expect_local_attempts_at_least(maps * 2 / 3);
  });
}

/// While the workers that store the inputs are down, another worker runs some or all map tasks. We
/// then crash that worker and restart the first three, which should rerun the tasks locally.
void restart_local_workers(World& world, bool after_all_maps) {
  const std::uint32_t maps = 36;
  Cluster cluster(world, {.workers = 4, .maps = maps, .reduces = 1, .task_time = 2s});
  const std::vector<NodeId> local_workers(cluster.workers().begin() + 1, cluster.workers().end());
  std::vector<std::set<NodeId>> splits;
  for (const NodeId worker : local_workers) splits.insert(splits.end(), maps / 3, {worker});

  cluster.start_job(splits);
  world.run_for(1s);

  for (const NodeId worker : local_workers) world.crash(worker);
  world.run_for(15s);
  if (after_all_maps) cluster.wait_for_maps();

  world.crash(cluster.workers()[0]);
  for (const NodeId worker : local_workers) world.restart(worker);
  cluster.expect_done(/*faults=*/4);

  // We require less locality after a partial run, since the lost tasks might be discovered late and
  // have their inputs on the same worker.
  cluster.expect_local_attempts_at_least(after_all_maps ? maps * 2 / 3 : maps / 2);
}

GRADED_TEST(
    Scheduling, LocalityAfterCrashes, 1,
    "map tasks that are rerun after a crash still prefer the workers that have their input" +
        cite("6b.4")) {
  for (const bool after_all_maps : {false, true}) {
    simulate({.options = limited}, restart_local_workers, after_all_maps);
  }
}

GRADED_TEST(Scheduling, NoLocalWorker, 1,
            "a map task does not wait long if the workers that have its input are busy or down" +
                cite("6b.4")) {
  const std::uint32_t maps = 24;
  const Workload load{.workers = 6, .maps = maps, .reduces = 1};

  // One worker has all the inputs.
  simulate({.options = limited}, [&](World& world) {
    Cluster cluster(world, load);
    cluster.start_job(std::vector<std::set<NodeId>>(maps, {cluster.workers()[2]}));
    cluster.expect_done();
  });

  // That worker is down, and the other holder never appears.
  simulate({.options = limited}, [&](World& world) {
    Cluster cluster(world, load);
    world.crash(cluster.workers()[2]);
    cluster.start_job(std::vector<std::set<NodeId>>(maps, {cluster.workers()[2], NodeId(1'000)}));
    cluster.expect_done();
  });

  // This job is so short that a long wait for the local worker would exceed the time limit.
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {.workers = 2, .maps = 1, .reduces = 1, .task_time = 400ms});
    cluster.start_job({{NodeId(1'000)}});
    cluster.expect_done();
  });
}

}  // namespace
}  // namespace octet::mapreduce::grader
