#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"

/// Tests for failing a job and releasing the workers.
namespace octet::mapreduce::grader {
namespace {

/// We duplicate every message to catch coordinators that count one failure twice.
GRADED_TEST(Scheduling, AFunctionFails, 1,
            "a job fails once the user's function has failed `max_failures` times in one task, and "
            "no earlier" +
                cite("6b.7")) {
  for (const Task& task : {Task{Phase::map, 3}, Task{Phase::reduce, 1}}) {
    for (const bool always : {false, true}) {
      simulate({.options = limited}, [=](World& world) {
        world.duplicate([](const sim::Envelope&) { return true; }, 20ms);
        Cluster cluster(world, {.workers = 3, .maps = 6, .reduces = 4});

        if (always) {
          cluster.inject_permanent_failure(task);
        } else {
          cluster.inject_failures(task, Workload().max_failures - 1);
        }
        cluster.inject_failures({Phase::map, 1}, /*times=*/2);
        cluster.start_job();

        if (always) {
          cluster.expect_failed(task);
        } else {
          cluster.expect_done(/*faults=*/4);
        }
        cluster.expect_released();
      });
    }
  }
}

GRADED_TEST(Scheduling, AnyFailureLimit, 1,
            "the job fails at the configured `max_failures`, even while backups are running" +
                cite("6b.7")) {
  for (const Task& task : {Task{Phase::map, 0}, Task{Phase::reduce, 0}}) {
    for (const auto& [workers, limit] : {std::pair(1U, 1U), {1U, 7U}, {4U, 3U}}) {
      const Workload load{.workers = workers, .maps = 1, .reduces = 1, .max_failures = limit};
      simulate({.options = limited}, [=](World& world) {  // idle workers might start backups
        Cluster cluster(world, load);
        cluster.inject_permanent_failure(task);
        cluster.start_job();
        cluster.expect_failed(task);
      });
    }
  }
}

/// The function fails once per worker, and we allow 4 s for reporting the failure before crashing
/// and replacing that worker.
GRADED_TEST(Scheduling, FailuresCountAcrossCrashes, 1,
            "a task's failures still count after the workers that reported them have crashed" +
                cite("6b.7")) {
  simulate({.options = limited}, [](World& world) {
    const Task task{Phase::map, 0};
    Cluster cluster(world, {.workers = 1, .maps = 1, .reduces = 1, .task_time = 10s});
    cluster.inject_failures(task, /*times=*/4);
    cluster.start_job();

    for (std::uint32_t failures = 1; failures < 4; ++failures) {
      const NodeId worker = cluster.wait_for_attempt(task);
      world.run_until([&] { return cluster.failures(task) == failures; }, cluster.recovery_time());
      world.run_for(4s);
      world.crash(worker);
      cluster.add_worker();
    }

    cluster.expect_failed(task);
  });
}

GRADED_TEST(Scheduling, AllAreReleased, 1,
            "every worker is released after the job is over, and never before" + cite("6b.8")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, {.workers = 5, .maps = 5, .reduces = 5});
    cluster.start_job();

    const NodeId late = cluster.wait_for_attempt({Phase::reduce, 4});
    world.crash(late);
    cluster.expect_done(/*faults=*/1);

    // 1. The first releases are lost, and one worker is down when the job ends.
    world.drop([](const sim::Envelope&) { return true; });
    world.run_for(3s);
    world.heal();
    world.restart(late);
    cluster.expect_released();

    // 2. A worker appears only after the job is over.
    const NodeId last = cluster.add_worker();
    cluster.expect_released();

    // 3. A released worker restarts much later, and must be released again.
    world.crash(last);
    world.run_for(2min);
    world.restart(last);
    cluster.expect_released();
  });
}

}  // namespace
}  // namespace octet::mapreduce::grader
