#include "graders/harness/further_seeds.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage6-mapreduce/scheduling/reruns.h"
#include "testing/filters.h"
#include "testing/node_lists.h"

/// Jobs of random size with only a few faults each. Every fault extends the time limit, so these
/// runs can check the rules about speed, which say little under the nemesis.
namespace octet::mapreduce::grader {
namespace {

using grading::log_uniform;
using grading::one_in;
using grading::one_of;

Workload draw_job(Random& random, const std::vector<Duration>& timeouts) {
  const auto up_to = [&](std::uint64_t max) {
    return static_cast<std::uint32_t>(log_uniform(random, max));
  };
  Workload load{.workers = up_to(10)};
  load.maps = up_to(15) * up_to(2 * load.workers);
  load.reduces = up_to(8 * load.workers);
  load.worker_timeout = one_of(random, timeouts);
  load.task_time = load.worker_timeout * one_of<int>(random, {1, 4, 4});
  load.max_failures = up_to(7);
  if (load.maps % 4 == 0) load.map_records = many_records;
  return load;
}

/// Favors the first tasks of each phase, so that several faults often hit the same one.
Task draw_task(const Workload& load, Random& random) {
  const auto phase = one_of<Phase>(random, {Phase::map, Phase::reduce});
  const std::uint32_t tasks = phase == Phase::map ? load.maps : load.reduces;
  return {phase, static_cast<std::uint32_t>(log_uniform(random, tasks) - 1)};
}

/// Stores each input on two of the first `holders` workers, and on one that never appears.
std::vector<std::set<NodeId>> draw_splits(const Cluster& cluster, const Workload& load,
                                          std::size_t holders, Random& random) {
  std::vector<std::set<NodeId>> splits(load.maps, {NodeId(1)});
  for (std::set<NodeId>& split : splits) {
    while (split.size() <= std::min<std::size_t>(holders, 2))
      split.insert(cluster.workers()[random.below(holders)]);
  }
  return splits;
}

void run_without_faults(Cluster& cluster, const Workload& load, Random& random) {
  // A task may wait for worker_timeout for its input, which adds up over rounds of short tasks.
  const bool has_splits = load.task_time > load.worker_timeout || load.maps <= load.workers;
  const std::size_t holders = one_in(random, 2) ? load.workers : random.below(2);
  if (has_splits) {
    cluster.start_job(draw_splits(cluster, load, holders, random));
  } else {
    cluster.start_job();
  }

  cluster.expect_done();
  constexpr std::size_t extra_per_worker = 6;  // 6b.6 leaves room for backups as each phase ends
  cluster.expect_attempts_at_most(max_attempts_for(cluster.tasks()) +
                                  extra_per_worker * load.workers);

  // Locality (6b.4) shows only if the inputs are spread over all workers, and each has several.
  constexpr std::size_t min_maps_per_worker = 6;
  if (!has_splits || holders < load.workers || load.maps < min_maps_per_worker * load.workers)
    return;
  cluster.expect_local_attempts_at_least(load.maps / 2);
}

/// Makes up to two tasks fail, but not often enough to fail the job. Returns the number of faults.
std::int64_t inject_some_failures(Cluster& cluster, const Workload& load, Random& random) {
  const auto tasks = static_cast<std::int64_t>(random.below(3));
  for (int i = 0; i < tasks; ++i)
    cluster.inject_failures(draw_task(load, random), load.max_failures - 1);
  return tasks * (load.max_failures - 1);
}

void run_with_faults(World& world, Cluster& cluster, const Workload& load, Random& random) {
  const std::int64_t failures = inject_some_failures(cluster, load, random);

  const std::size_t hangs = random.below(load.workers / 2 + 1);
  for (std::size_t i = 0; i < hangs; ++i) {
    const Task task = draw_task(load, random);
    cluster.inject_hang(task, one_of<std::uint32_t>(random, {1, 1, 2}));
  }

  cluster.exclude_from_time_limits(grading::first_of(cluster.workers(), hangs));
  cluster.start_job();

  const std::size_t crashes = random.below(3);
  for (std::size_t i = 0; i < crashes; ++i) {
    // Crash at any point of the job, whose length we measure in tenths of a task.
    const std::size_t job_tenths = 10 + 10 * cluster.tasks() / load.workers;
    world.run_for(load.task_time * random.below(job_tenths) / 10);

    const NodeId victim = one_of(random, cluster.workers());
    world.crash(victim);
    // After a restart, a stuck worker could get stuck again in a backup.
    if (hangs == 0 && one_in(random, 2)) {
      world.restart(victim);
    } else {
      cluster.add_worker();
    }
  }
  cluster.expect_done(failures + static_cast<std::int64_t>(hangs + crashes));
}

void run_failing_job(World& world, Cluster& cluster, const Workload& load, Random& random) {
  const Task task = draw_task(load, random);
  cluster.inject_permanent_failure(task);
  cluster.start_job();

  const NodeId worker = cluster.wait_for_attempt(task);
  const std::uint64_t early_failures = random.below(load.max_failures);
  world.run_until([&] { return cluster.failures(task) >= early_failures; },
                  load.max_failures * cluster.recovery_time());

  // A crash may hide a failure that the worker has had no time to report.
  const std::uint32_t failures = cluster.failures(task);
  world.run_until([&] { return cluster.failures(task) > failures; }, 2 * load.worker_timeout);
  if (cluster.failures(task) == failures) {
    world.crash(worker);
    cluster.add_worker();
  }

  cluster.expect_failed(task);
}

void run_drawn_job(World& world, const std::vector<Duration>& timeouts) {
  Random random(world.seed(), "job");
  const Workload load = draw_job(random, timeouts);

  // A late copy from a crashed worker delays the job, and the time limits allow for only so much.
  const Duration unit = std::min<Duration>(load.worker_timeout, 1s) / 1'000;
  if (one_in(random, 3)) world.duplicate(grading::every_message, unit * log_uniform(random, 8'000));
  Cluster cluster(world, load);
  if (one_in(random, 2)) world.run_for(2 * load.worker_timeout);

  if (one_in(random, 2)) {
    run_with_faults(world, cluster, load, random);
  } else if (one_in(random, 4)) {
    run_failing_job(world, cluster, load, random);
  } else {
    run_without_faults(cluster, load, random);
  }

  world.run_for(load.worker_timeout * log_uniform(random, 31));
  cluster.add_worker();
  cluster.expect_released();
}

/// Runs a long job on a slow network, with at most one crash. Here the time limit applies from the
/// start of the job, which leaves no room for repeating much of the work.
void run_long_job(World& world) {
  Random random(world.seed(), "job");
  Workload load{.workers = 3 + random.below(8)};
  load.maps =
      static_cast<std::uint32_t>(load.workers * (load.workers + random.below(load.workers + 1)));
  load.reduces = static_cast<std::uint32_t>(log_uniform(random, 2 * load.workers));

  Cluster cluster(world, load);
  cluster.start_job();

  if (one_in(random, 3)) {
    world.duplicate(grading::every_message, 1ms * random.below(8'000));
    cluster.expect_done();
    return;
  }

  const auto crash_a_worker = [&] {
    const NodeId victim = one_of(random, cluster.workers());
    world.crash(victim);
    if (one_in(random, 2)) {
      world.restart(victim);
    } else {
      cluster.add_worker();
    }
  };
  // The crash comes when at least half of the map tasks are done.
  const std::uint64_t tasks_done = load.maps / 2 + random.below(cluster.tasks() - load.maps / 2);
  world.at(load.task_time * tasks_done / load.workers, crash_a_worker);
  cluster.expect_done(/*faults=*/1);
}

/// Makes one map task lose its output again and again, and get stuck each time it is rerun.
void run_repeated_stragglers(World& world) {
  Random random(world.seed(), "job");
  const Workload load{.workers = 4 + random.below(3),
                      .maps = static_cast<std::uint32_t>(log_uniform(random, 15)),
                      .reduces = 60};
  const auto map = static_cast<std::uint32_t>(random.below(load.maps));
  Cluster cluster(world, load);
  cluster.start_job();

  std::int64_t faults = 0;
  for (std::uint64_t left = 1 + random.below(3); left > 0; --left) {
    cluster.wait_for_maps();
    world.run_for(load.worker_timeout * random.below(4));
    faults += cluster.lose_output_and_hang(map);
    world.run_for(faults * cluster.recovery_time() / 4);
  }
  cluster.expect_done(faults);
}

/// Makes a map task fail, succeed and lose its output, possibly several times, until its failures
/// add up to the limit. There is one worker at a time, so that no backup fails after a success.
void run_failures_between_successes(World& world) {
  Random random(world.seed(), "job");
  const Workload load{.workers = 1,
                      .maps = static_cast<std::uint32_t>(log_uniform(random, 3)),
                      .reduces = 2,
                      .task_time = 10s,
                      .max_failures = static_cast<std::uint32_t>(1 + log_uniform(random, 6))};
  const Task task{Phase::map, static_cast<std::uint32_t>(random.below(load.maps))};
  Cluster cluster(world, load);
  cluster.start_job();

  constexpr Duration time_to_report = 4s;
  for (std::uint64_t losses = log_uniform(random, 3); losses > 0; --losses) {
    const std::uint32_t harmless_failures = load.max_failures - 1 - cluster.failures(task);
    cluster.inject_failures(task, static_cast<std::uint32_t>(random.below(harmless_failures + 1)));
    cluster.wait_for_maps();
    world.run_for(time_to_report);

    world.crash(cluster.workers().back());
    cluster.add_worker();
  }

  cluster.inject_permanent_failure(task);
  cluster.expect_failed(task);
}

/// Sometimes duplicates messages, except those of a worker that is going to crash. It could execute
/// an old assignment again, which would look like a rerun.
void duplicate_messages_of_others(World& world, NodeId victim, Random& random) {
  if (one_in(random, 2)) return;
  const auto is_of_others = [victim](const sim::Envelope& sent) {
    return sent.from != victim && sent.to != victim;
  };
  world.duplicate(is_of_others, 1ms * (1 + random.below(8'000)));
}

/// Lets any worker lose its outputs, which the reduce tasks report either all at once or late.
void run_job_with_reruns(World& world) {
  Random random(world.seed(), "job");
  const auto workers = static_cast<std::uint32_t>(6 + random.below(5));

  if (one_in(random, 2)) {
    const auto rounds = static_cast<std::uint32_t>(16 + random.below(8));
    const Workload load{.workers = workers, .maps = rounds * workers, .reduces = workers};
    Cluster cluster(world, load);
    cluster.start_job();

    const NodeId victim = one_of(random, cluster.workers());
    duplicate_messages_of_others(world, victim, random);
    report_a_loss_often(world, cluster, victim, (rounds - 3) * load.task_time);
    return;
  }

  const auto maps = static_cast<std::uint32_t>(workers * (1 + random.below(2)));
  Cluster cluster(
      world, {.workers = workers, .maps = maps, .reduces = 18 * workers, .worker_timeout = 4s});
  cluster.start_job();

  const NodeId victim = one_of(random, cluster.workers());
  const auto crash = one_of<Crash>(random, {Crash::permanent, Crash::with_restart});
  const std::size_t others = workers - 1;
  const std::size_t max_late = crash == Crash::with_restart ? others : others / 2;
  const std::size_t late_reports = one_in(random, 2) ? max_late : 1 + random.below(max_late);

  duplicate_messages_of_others(world, victim, random);
  report_a_loss_late(world, cluster, victim, crash, late_reports);
}

GRADED_TEST(Scheduling, RandomWorkloads, 1,
            "jobs of any size end in time, whichever tasks fail, get stuck or lose their worker" +
                cite("6b.1", "6b.2", "6b.3", "6b.4", "6b.5", "6b.6", "6b.7", "6b.8", "6b.9",
                     "6b.10")) {
  grading::require_further_seeds(3);
  simulate({.runs = 130}, run_drawn_job, std::vector<Duration>{1s, 20s});
  simulate({.runs = 20}, run_drawn_job, std::vector<Duration>{130ms, 10min});

  sim::WorldOptions slow = limited;
  slow.network = {.min_latency = 50ms, .max_latency = 100ms};
  simulate({.options = slow, .runs = 40}, run_long_job);
  simulate({.options = limited, .runs = 20}, run_repeated_stragglers);
  simulate({.options = limited, .runs = 8}, run_job_with_reruns);
  simulate({.options = limited, .runs = 10}, run_failures_between_successes);
}

}  // namespace
}  // namespace octet::mapreduce::grader
