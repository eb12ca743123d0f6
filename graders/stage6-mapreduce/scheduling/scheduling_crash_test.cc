#include <optional>

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"

/// Tests in which workers crash and lose their map outputs, or respond but make little progress.
namespace octet::mapreduce::grader {
namespace {

const std::vector<std::optional<Duration>> downtimes = {std::nullopt, 50ms, 10s};

/// Crashes the worker and, if a `downtime` is given, schedules a restart.
void crash(World& world, NodeId worker, const std::optional<Duration>& downtime) {
  world.crash(worker);
  if (!downtime) return;
  world.at(world.now() + *downtime, [&world, worker] { world.restart(worker); });
}

GRADED_TEST(Scheduling, ACrashBeforeAnyOutput, 1,
            "the job finishes although a worker crashes before it has produced any output" +
                cite("6b.5")) {
  const Workload load{.workers = 3, .maps = 12, .reduces = 9};

  // Crash a worker while it runs its first task.
  for (const auto& downtime : downtimes) {
    simulate({.options = limited}, [&](World& world) {
      Cluster cluster(world, load);
      cluster.start_job();
      world.run_for(2s);  // no task takes less than 3.2 s
      crash(world, cluster.workers()[1], downtime);
      cluster.expect_done(/*faults=*/1);
    });
  }

  // The worker is free, since the job hasn't started yet.
  simulate({.options = limited}, [&](World& world) {
    Cluster cluster(world, load);
    world.run_for(5s);
    world.crash(cluster.workers()[1]);
    world.run_for(5s);
    cluster.start_job();
    cluster.expect_done(/*faults=*/1);
  });

  // All workers but one crash when they have barely introduced themselves, so that a task and its
  // backup can both go to workers that never send another message.
  simulate({.options = limited}, [](World& world) {
    constexpr std::size_t victims = 5;
    Cluster cluster(world, {.workers = victims + 1, .maps = 3, .reduces = 1});
    cluster.start_job();
    world.run_for(1ms);
    for (std::size_t i = 0; i < victims; ++i) world.crash(cluster.workers()[i]);
    cluster.expect_done(/*faults=*/victims);
  });
}

GRADED_TEST(Scheduling, AWorkerCrashes, 2,
            "whenever a worker crashes, other workers rerun its tasks" + cite("6b.5")) {
  for (const auto& downtime : downtimes) {
    for (Duration moment = 1s; moment < 33s; moment += 4s) {
      simulate({.options = limited}, [&](World& world) {
        Cluster cluster(world, {.workers = 3, .maps = 12, .reduces = 9});
        cluster.start_job();
        world.run_for(moment);
        crash(world, cluster.workers()[1], downtime);
        cluster.expect_done(/*faults=*/1);
      });
    }
  }
}

GRADED_TEST(
    Scheduling, OutputsAreLost, 2,
    "map tasks whose output was lost in a crash are rerun, and reduce tasks fetch the new output" +
        cite("6b.5")) {
  // The map phase takes about 80 s, so a crash at 75 s loses nearly 20 outputs. To meet our time
  // limit, the coordinator has to rerun only the lost map tasks, and run them in parallel.
  for (const std::uint32_t reduces : {10U, 1U}) {
    for (const auto& downtime : downtimes) {
      simulate({.options = limited}, [&](World& world) {
        Cluster cluster(world, {.workers = 10, .maps = 200, .reduces = reduces});
        cluster.start_job();
        world.at(75s, [&] { crash(world, cluster.workers()[1], downtime); });
        cluster.expect_done(/*faults=*/1);
      });
    }
  }
}

GRADED_TEST(Scheduling, AWorkerIsStuck, 1,
            "if a worker is up but never finishes its task, another worker runs a backup" +
                cite("6b.6")) {
  for (const Phase phase : {Phase::map, Phase::reduce}) {
    for (const std::uint32_t count : {1U, 2U}) {
      simulate({.options = limited, .runs = 2}, [=](World& world) {
        Cluster cluster(world, {.workers = 4, .maps = 20, .reduces = 16});

        const auto hang_workers = [&] {
          cluster.slow_down(cluster.workers()[2], hang_factor);
          if (count == 2) cluster.slow_down(cluster.workers()[0], hang_factor);
        };

        if (phase == Phase::map) hang_workers();
        cluster.start_job();
        if (phase == Phase::reduce) {
          cluster.wait_for_maps();
          hang_workers();
        }

        cluster.expect_done(count);
        cluster.expect_released();
      });
    }
  }
}

/// Hangs the first attempts at `count` tasks in a phase with fewer tasks than workers.
void hang_in_small_job(World& world, Phase phase, std::uint32_t count) {
  Random random(world.seed(), "job");
  const std::uint32_t tasks = count + static_cast<std::uint32_t>(random.below(2));
  Cluster cluster(world, {.workers = 4, .maps = tasks, .reduces = tasks});
  for (std::uint32_t number = 0; number < count; ++number)
    cluster.inject_hang({phase, number}, /*attempt=*/1);
  cluster.start_job();
  cluster.expect_done(count);
}

GRADED_TEST(Scheduling, StuckInASmallJob, 1,
            "a stuck task gets a backup even if no other task of its phase has finished" +
                cite("6b.6")) {
  for (const Phase phase : {Phase::map, Phase::reduce}) {
    for (const std::uint32_t count : {1U, 2U}) {
      simulate({.options = limited, .runs = 4}, hang_in_small_job, phase, count);
    }
  }
}

/// Hangs an attempt at a task that is being rerun after a failure or a lost output.
void hang_in_attempt(World& world, const Task& task, std::uint32_t attempt, bool is_lost) {
  Cluster cluster(world, {.workers = 4, .maps = 8, .reduces = 8, .max_failures = 5});
  cluster.inject_hang(task, attempt);
  if (!is_lost) cluster.inject_failures(task, attempt - 1);
  cluster.start_job();

  if (is_lost) {
    const NodeId worker = cluster.wait_for_attempt({Phase::map, 0});
    cluster.wait_for_maps();
    world.crash(worker);
  }
  cluster.expect_done(is_lost ? 2 : attempt);
}

/// A task that has already needed a backup gets stuck again, after its output is lost.
void hang_twice(World& world) {
  Cluster cluster(world, {.workers = 4, .maps = 8, .reduces = 16});
  cluster.inject_hang({Phase::map, 0}, /*attempt=*/1);
  cluster.start_job();
  cluster.wait_for_attempt({Phase::reduce, 0});
  cluster.expect_done(cluster.lose_output_and_hang(/*map=*/0));
}

GRADED_TEST(Scheduling, StuckInARetry, 1,
            "a task also gets a backup if it is stuck while being rerun" + cite("6b.6")) {
  simulate({.options = limited}, hang_twice);
  for (const Task& task : {Task{Phase::map, 0}, Task{Phase::reduce, 0}}) {
    simulate({.options = limited},
             [=](World& world) { hang_in_attempt(world, task, /*attempt=*/2, /*is_lost=*/true); });
    simulate({.options = limited},
             [=](World& world) { hang_in_attempt(world, task, /*attempt=*/5, /*is_lost=*/false); });
  }
}

/// Results from the slow worker can arrive after a backup has completed the task.
GRADED_TEST(Scheduling, Stragglers, 1,
            "a slow worker does not delay the job, and its late results count only once" +
                cite("6b.2", "6b.6")) {
  for (const std::int64_t factor : {4, 10, 100}) {
    simulate({.options = limited, .runs = 3}, [=](World& world) {
      Cluster cluster(world, {.workers = 4, .maps = 20, .reduces = 16});
      cluster.slow_down(cluster.workers()[1], factor);
      cluster.start_job();
      cluster.expect_done(/*faults=*/1);
      world.run_for(1min);  // results can even arrive after the job is done
    });
  }
}

}  // namespace
}  // namespace octet::mapreduce::grader
