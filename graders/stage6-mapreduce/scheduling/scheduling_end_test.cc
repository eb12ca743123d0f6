#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"

/// How a job ends.
namespace octet::mapreduce::grader {
namespace {

/// The function fails once at each worker. The worker has time to report that, and then it crashes.
void fail_at_new_workers(World& world) {
  const Task task{Phase::map, 0};
  Cluster cluster(world, {.workers = 1, .maps = 1, .reduces = 1, .task_time = 10s});
  cluster.inject_failures(task, 4);
  cluster.start_job();
  for (std::uint32_t failures = 1; failures < 4; ++failures) {
    const NodeId worker = cluster.wait_for_attempt(task);
    world.run_until([&] { return cluster.failures(task) == failures; }, cluster.recovery_time());
    world.run_for(4s).crash(worker);
    cluster.add_worker();
  }
  cluster.expect_failed(task);
}

/// All tasks fail at about the same time, and the job still ends once.
void fail_in_all_tasks(World& world) {
  Cluster cluster(world,
                  {.workers = 3, .maps = 3, .reduces = 1, .task_time = 100ms, .max_failures = 1});
  for (const std::uint32_t number : {0U, 1U, 2U}) {
    cluster.inject_permanent_failure({Phase::map, number});
  }
  cluster.start_job();
  world.run_for(2 * cluster.recovery_time());
  cluster.expect_released();
}

/// Each message arrives twice, so a failure may seem to be two.
GRADED_TEST(Scheduling, AFunctionFails, 1,
            "a job fails when the user's function has failed `max_failures` times in one task, and "
            "not before (6b.7)") {
  for (const Task& task : {Task{Phase::map, 3}, Task{Phase::reduce, 1}}) {
    for (const bool always : {false, true}) {
      simulate({.options = limited}, [=](World& world) {
        world.duplicate([](const sim::Envelope&) { return true; }, 20ms);
        Cluster cluster(world, {.workers = 3, .maps = 6, .reduces = 4});
        always ? cluster.inject_permanent_failure(task) : cluster.inject_failures(task, 3);
        cluster.inject_failures({Phase::map, 1}, 2);
        cluster.start_job();
        always ? cluster.expect_failed(task) : cluster.expect_done(4);
        cluster.expect_released();
      });
    }
  }
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {.workers = 1, .maps = 1, .reduces = 1});
    cluster.start_job();
    for (int crashes = 0; crashes < 4; ++crashes) {  // these are no failures of the function
      const NodeId worker = cluster.wait_for_attempt({Phase::map, 0});
      world.crash(worker).run_for(2s).restart(worker);
    }
    cluster.inject_failures({Phase::map, 0}, 3);
    cluster.expect_done(7);
  });
  for (const Task& task : {Task{Phase::map, 0}, Task{Phase::reduce, 0}}) {
    simulate({.options = limited}, [=](World& world) {  // free workers may begin backups
      Cluster cluster(world, {.workers = 4, .maps = 1, .reduces = 1, .max_failures = 3});
      cluster.inject_permanent_failure(task);
      cluster.start_job();
      cluster.expect_failed(task);
    });
  }
  for (const std::uint32_t max_failures : {4U, 1U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.workers = 1, .maps = 1, .reduces = 1, .max_failures = max_failures});
      cluster.inject_permanent_failure({Phase::map, 0});
      cluster.start_job();
      cluster.expect_failed({Phase::map, 0});
      EXPECT_EQ(cluster.failures({Phase::map, 0}), max_failures)
          << "the number of failures after which the coordinator has reported JobFailed (6b.7)";
    });
  }
  simulate({.options = limited}, fail_at_new_workers);
  simulate({.options = limited, .runs = 5}, fail_in_all_tasks);
}

GRADED_TEST(Scheduling, AllAreReleased, 1,
            "every worker learns that the job is over, and none before (6b.8)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, {.workers = 5, .maps = 5, .reduces = 5});
    cluster.start_job();
    const NodeId late = cluster.wait_for_attempt({Phase::reduce, 4});
    world.crash(late);
    cluster.expect_done(1);
    world.drop([](const sim::Envelope&) { return true; }).run_for(3s).heal();
    world.restart(late);
    cluster.expect_released();
    const NodeId last = cluster.add_worker();
    cluster.expect_released();
    world.crash(last).run_for(2min).restart(last);
    cluster.expect_released();
  });
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {.workers = 3, .maps = 6, .reduces = 4});
    cluster.start_job();
    world.run_for(2s);
    world.drop([](const sim::Envelope&) { return true; }).run_for(20s).heal();  // no heartbeat
    cluster.expect_done(1);
    cluster.expect_released();
  });
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {.workers = 3, .maps = 6, .reduces = 4, .worker_timeout = 200ms});
    cluster.start_job();
    cluster.expect_done();
    cluster.expect_released();
  });
}

}  // namespace
}  // namespace octet::mapreduce::grader
