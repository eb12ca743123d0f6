#include "graders/harness/coverage.h"
#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"
#include "testing/node_lists.h"

/// Tests that run jobs over an unreliable network.
namespace octet::mapreduce::grader {
namespace {

using grading::one_of;

GRADED_TEST(Scheduling, StaleMessages, 1,
            "a duplicate message has no effect, even if it arrives much later" + cite("6b.9")) {
  sim::WorldOptions slow = limited;  // high latency lets duplicates arrive between two tasks
  slow.network = {.min_latency = 50ms, .max_latency = 100ms};
  for (const Duration later : {Duration(0ms), Duration(300ms), Duration(4s), Duration(6s)}) {
    simulate({.options = slow, .runs = 10}, [=](World& world) {
      world.duplicate([](const sim::Envelope&) { return true; }, later);
      Cluster cluster(world, {.workers = 3, .maps = 12, .reduces = 9});
      cluster.start_job();
      cluster.expect_done();
      world.run_for(10s);
    });
  }
}

/// The worker finishes a map task within 6 s and crashes. Its messages, or duplicates of them,
/// arrive 60 s later during the reduce phase, long after the task has been rerun.
GRADED_TEST(Scheduling, LateReports, 1,
            "a late report from a crashed worker does not replace a newer output" + cite("6b.9")) {
  for (const bool is_duplicate : {false, true}) {
    simulate({.options = limited, .runs = 2}, [=](World& world) {
      Cluster cluster(world, {.workers = 3, .maps = 6, .reduces = 40});
      cluster.start_job();

      const NodeId worker = cluster.wait_for_attempt({Phase::map, 0});
      const auto is_late = [worker](const sim::Envelope& message) {
        return message.from == worker;
      };
      if (is_duplicate) {
        world.duplicate(is_late, 60s);
      } else {
        world.delay(is_late, 60s);
      }
      world.run_for(6s);
      world.crash(worker);
      world.run_for(53s);  // until a second before the late messages can arrive

      cluster.forbid_fetch_failures();
      cluster.expect_done(/*faults=*/1);
    });
  }
}

Workload random_workload(Random& random) {
  const auto timeout = one_of<Duration>(random, {130ms, 130ms, 1s, 1s, 20s, 20s, 10h});
  return {.workers = one_of<std::size_t>(random, {1, 2, 3, 5}),
          .maps = one_of<std::uint32_t>(random, {0, 1, 3, 7, 12}),
          .reduces = one_of<std::uint32_t>(random, {1, 1, 2, 6}),
          .task_time = timeout * one_of<int>(random, {1, 2, 6, 10}) / 2,
          .worker_timeout = timeout,
          .max_failures = one_of<std::uint32_t>(random, {1, 2, 3}),
          .first_id = one_of<std::uint32_t>(random, {3, 3, 1, ~0U})};
}

void run_random_job(World& world) {
  Random random(world.seed(), "job");
  const Workload load = random_workload(random);
  Cluster cluster(world, load);

  const auto failures =
      one_of<std::uint32_t>(random, {0, 0, load.max_failures - 1, load.max_failures});
  const auto phase = one_of<Phase>(random, {Phase::map, Phase::reduce});
  for (const std::uint32_t number : {0U, 1U}) cluster.inject_failures({phase, number}, failures);

  std::vector<std::set<NodeId>> splits(random.below(3));
  for (auto& holders : splits) holders = {one_of(random, cluster.workers())};
  world.at(load.worker_timeout * one_of<int>(random, {0, 3}), [&] { cluster.start_job(splits); });

  const auto change_speed = [&](NodeId at, Random& draws) {
    cluster.slow_down(at, one_of<int>(draws, {1, 1, 1, 3}));
  };
  const auto expect_end = [&](const std::vector<NodeId>& healthy) {
    cluster.exclude_from_time_limits(grading::without(cluster.workers(), healthy));
    if (healthy == cluster.workers() && healthy.size() > 1 && grading::one_in(random, 4)) {
      for (const NodeId worker : healthy) world.crash(worker);
      cluster.add_worker();  // has to finish the job alone
    }

    // Besides the nemesis's faults, each worker may have been slow, and two tasks have failed.
    const auto faults = std::ssize(world.faults()) + std::ssize(cluster.workers()) + 2L * failures;
    cluster.expect_done(faults);
  };

  grading::run_nemesis(world, {.nodes = cluster.workers(),
                               .timeout = load.worker_timeout,
                               .turns = one_of<int>(random, {8, 19, 30}),
                               .clients = {coordinator},
                               // No long silences: they would skew the mean task time.
                               .has_silences = false,
                               .workload = {change_speed},
                               .is_quorum = grading::at_least(1),
                               .outsiders = grading::Outsiders::silent,
                               .expect_progress = expect_end});
  cluster.expect_released();
}

GRADED_TEST(Scheduling, RandomFaults, 4,
            "a job finishes despite crashes, pauses, network partitions and message loss" +
                cite("6b.1", "6b.2", "6b.3", "6b.4", "6b.5", "6b.6", "6b.7", "6b.8", "6b.9")) {
  grading::require_further_seeds(1);
  grading::expect_marks({"a reduce task misses an output", "a job fails",
                         "an attempt ends after another one has executed its task",
                         "a worker is released during a task"});
  simulate({.options = limited, .runs = 1200}, run_random_job);
}

}  // namespace
}  // namespace octet::mapreduce::grader
