#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/stage7-crdt-bft/deltas/deltas_cluster.h"
#include "graders/stage7-crdt-bft/scenarios.h"

/// Tests in which nodes crash and have to recover from disk.
namespace octet::deltas::grader {
namespace {

/// A crash may undo the updates of the last second (7d.6), so we wait a little longer than that.
constexpr Duration time_to_persist = 1100ms;

using Workload = void (*)(World&, Cluster&, NodeId);

void add_one(World&, Cluster& cluster, NodeId at) {
  cluster.add(at);
}

void remove_one(World& world, Cluster& cluster, NodeId at) {
  const std::string element = cluster.add(at);
  world.run_for(500ms);
  cluster.remove(at, element);
}

/// Includes redundant updates, which leave the visible set unchanged.
void update_without_effect(World& world, Cluster& cluster, NodeId at) {
  const std::string element = cluster.add(at);
  world.run_for(500ms);
  cluster.add(at, element);
  world.run_for(500ms);
  for (int i = 0; i < 9; ++i) cluster.remove(at, element);
}

/// Makes many changes but keeps only every 50th element, so that the set stays small.
template <int Count>
void add_many(World&, Cluster& cluster, NodeId at) {
  for (int i = 0; i < Count; ++i) {
    const std::string element = cluster.add(at);
    if (i % 50 > 0) cluster.remove(at, element);
  }
}

/// Runs `work` on one of three nodes in a line, optionally isolated, and then restarts the
/// `restarted` nodes before duplicates of all the old messages arrive.
void work_and_restart(World& world, Workload work, std::size_t author, bool is_isolated,
                      const std::vector<std::size_t>& restarted) {
  Cluster cluster(world, /*size=*/3, line(3));
  constexpr Duration duplicate_delay = 2500ms;
  world.duplicate([](const sim::Envelope&) { return true; }, duplicate_delay);

  if (is_isolated) world.isolate(cluster[author]);
  work(world, cluster, cluster[author]);
  world.run_for(time_to_persist);
  world.heal();

  for (const std::size_t index : restarted) {
    world.crash(cluster[index]);
    world.restart(cluster[index]);
  }
  cluster.add(cluster[author]);
  cluster.expect_convergence();

  world.run_for(duplicate_delay);
  for (const NodeId id : cluster.ids()) cluster.add(id);
  cluster.expect_convergence();
}

/// With a slow disk, the second node often crashes before persisting what it received.
GRADED_TEST(Deltas, Restarts, 1,
            "a node catches up after a restart, and its new updates reach the others" +
                cite("7d.6")) {
  for (Duration until_crash = 0ms; until_crash < 200ms; until_crash += 15ms) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, /*size=*/2, line(2));
      for (const NodeId id : cluster.ids()) cluster.add(id);
      cluster.expect_convergence();

      world.run_for(1s);
      world.slow_disk(cluster[1], 40ms);
      cluster.add(cluster[0]);

      world.run_for(until_crash);
      world.crash(cluster[1]);
      cluster.add(cluster[0]);

      world.run_for(300ms);
      world.restart(cluster[1]);
      cluster.expect_convergence();

      cluster.add(cluster[1]);
      cluster.expect_convergence();
    });
  }
}

GRADED_TEST(Deltas, AllNodesRestart, 1,
            "an update that a neighbor has shown survives a crash of all nodes" + cite("7d.6")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, /*size=*/2, line(2));
    for (std::size_t restart = 0; restart < 6; ++restart) {
      world.slow_disk(cluster[0], 40ms);
      cluster.update(cluster[0], restart + 1);
      cluster.expect_convergence();

      for (const NodeId id : cluster.ids()) {
        world.crash(id);
        world.restart(id);
      }
      cluster.expect_convergence();
    }
  });
}

GRADED_TEST(Deltas, ARestartWhileANeighborIsAway, 1,
            "a node that restarts still delivers the additions and removals that an isolated "
            "neighbor has missed" +
                cite("7d.2", "7d.6")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/3, line(3));
    const std::string old = cluster.add(cluster[0]);
    cluster.expect_convergence();

    // 1. The last node misses a removal and a long series of other updates.
    world.isolate(cluster[2]);
    cluster.remove(cluster[1], old);
    for (int i = 0; i < 1'500; ++i) {
      cluster.update(cluster[1], /*choice=*/i % 2 == 0 ? 1 : 0);  // adds and removes in turn
    }
    cluster.expect_convergence({cluster[0], cluster[1]});

    // 2. Its only neighbor restarts before it can pass them on.
    world.run_for(1s);
    world.crash(cluster[1]);
    world.run_for(1s);
    world.heal();
    world.restart(cluster[1]);
    cluster.expect_convergence();

    // 3. New updates still spread.
    cluster.add(cluster[0]);
    cluster.expect_convergence();
    cluster.add(cluster[1]);
    cluster.expect_convergence();

    // 4. Everything survives a crash of all nodes.
    world.run_for(1s);
    for (const NodeId id : cluster.ids()) world.crash(id);
    world.run_for(1s);
    for (const NodeId id : cluster.ids()) world.restart(id);
    cluster.expect_convergence();
  });
}

GRADED_TEST(Deltas, OldMessagesAfterARestart, 1,
            "messages from before a restart neither hide new changes nor leave gaps" +
                cite("7d.4", "7d.6")) {
  scenarios::Scenarios all;
  for (const bool is_isolated : {false, true}) {
    const auto add = [&](Workload work, std::size_t author,
                         const std::vector<std::size_t>& restarted) {
      all.emplace_back(
          [=](World& world) { work_and_restart(world, work, author, is_isolated, restarted); });
    };

    for (const Workload work : {add_one, remove_one, update_without_effect}) {
      for (const std::size_t author : {0U, 1U}) {
        for (const std::size_t restarted : {0U, 1U, 2U}) add(work, author, {restarted});
        add(work, author, {0, 1, 2});
      }
    }

    add(add_many<300>, /*author=*/0, /*restarted=*/{});
    add(add_many<520>, /*author=*/0, /*restarted=*/{0});
  }

  scenarios::simulate_each(limited, all);
}

GRADED_TEST(
    Deltas, RandomFaults, 1,
    "all replicas converge after partitions, restarts, and lost, late and duplicated messages" +
        cite("7d.1", "7d.2", "7d.3", "7d.4", "7d.5", "7d.6")) {
  grading::expect_marks({"an update after a restart"});
  simulate({.options = limited, .runs = 100}, [](World& world) {
    Random random(world.seed(), "setup");
    const std::size_t size = 3 + random.below(2);
    const auto interval = grading::one_of<Duration>(random, {50ms, 400ms, 1s});
    const auto links = grading::one_of<Links>(random, {line(size), ring(size), mesh(size)});
    Cluster cluster(world, size, links, interval,
                    grading::one_of<std::uint32_t>(random, {5, 5, 1, ~0U}));

    std::map<NodeId, Duration> durable_at;  // a crash can lose the last second of updates
    const auto update = [&](NodeId at, Random& draws) {
      if (world.incarnation(at) > 1) grading::mark("an update after a restart");
      durable_at[at] = world.now() + time_to_persist;
      cluster.update(at, draws.next());
    };

    const auto contend = [&](NodeId at, Random& draws) {
      cluster.update_contended(at, grading::one_in(draws, 2));
    };

    // We crash a node only after it has had a second to persist its updates. A node cannot write
    // during one of the nemesis's minutes-long silences, so after such a gap it gets another
    // second.
    const auto may_crash = [&](NodeId id) {
      if (world.now() >= durable_at[id] + 1min) durable_at[id] = world.now() + time_to_persist;
      return durable_at[id] <= world.now();
    };

    using enum grading::FaultKind;  // the excluded faults would hide which updates took effect
    grading::run_nemesis(
        world, {.nodes = cluster.ids(),
                .timeout = interval,
                .turns = 20,
                .faults = grading::all_faults_except({pause, crash_in_handler, slow_disk}),
                .has_silences = true,
                .may_crash = may_crash,
                .workload = {update, contend}});

    cluster.expect_convergence();
    cluster.expect_conflict_resolved();
  });
}

}  // namespace
}  // namespace octet::deltas::grader
