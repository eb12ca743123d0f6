#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/deltas/deltas_cluster.h"
#include "graders/stage7-crdt-bft/scenarios.h"

/// Nodes that crash and restart.
namespace octet::deltas::grader {
namespace {

using Workload = void (*)(World&, Cluster&, NodeId);

void add_one(World&, Cluster& cluster, NodeId at) {
  cluster.add(at);
}

void remove_one(World& world, Cluster& cluster, NodeId at) {
  const std::string element = cluster.add(at);
  world.run_for(500ms);
  cluster.remove(at, element);
}

/// Some of these updates change nothing that a node shows.
void update_without_effect(World& world, Cluster& cluster, NodeId at) {
  const std::string element = cluster.add(at);
  world.run_for(500ms);
  cluster.add(at, element);
  world.run_for(500ms);
  for (int i = 0; i < 9; ++i) cluster.remove(at, element);
}

template <int Count>
void add_many(World&, Cluster& cluster, NodeId at) {
  for (int i = 0; i < Count; ++i) {
    const std::string element = cluster.add(at);
    if (i % 50 > 0) cluster.remove(at, element);
  }
}

/// One of three nodes in a line works, with or without its links. Then the nodes at these indexes
/// restart, and all old messages arrive again.
void work_and_restart(World& world, Workload work, std::size_t author, bool is_isolated,
                      const std::vector<std::size_t>& restarted) {
  Cluster cluster(world, 3, line(3));
  world.duplicate([](const sim::Envelope&) { return true; }, 2500ms);
  if (is_isolated) world.isolate(cluster[author]);
  work(world, cluster, cluster[author]);
  world.run_for(1100ms).heal();
  for (const std::size_t index : restarted) world.crash(cluster[index]).restart(cluster[index]);
  cluster.add(cluster[author]);
  cluster.expect_convergence();
  world.run_for(2500ms);
  for (const NodeId id : cluster.ids()) cluster.add(id);
  cluster.expect_convergence();
}

void restart_after_any_work() {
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
    add(add_many<300>, 0, {});
    add(add_many<520>, 0, {0});
  }
  scenarios::simulate_each(limited, all);
}

/// The disk of the second node is slow, so it often crashes before it has written what it received.
GRADED_TEST(Deltas, Restarts, 1,
            "a node that restarts catches up, and others get its new updates (7d.6)") {
  for (int time = 0; time < 200; time += 15) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, 2, line(2));
      for (const NodeId id : cluster.ids()) cluster.add(id);
      cluster.expect_convergence();
      world.run_for(1s).slow_disk(cluster[1], 40ms);
      cluster.add(cluster[0]);
      world.run_for(time * 1ms).crash(cluster[1]);
      cluster.add(cluster[0]);
      world.run_for(300ms).restart(cluster[1]);
      cluster.expect_convergence();
      cluster.add(cluster[1]);
      cluster.expect_convergence();
    });
  }
  simulate({.options = limited, .runs = 3}, [](World& world) {  // as soon as another has shown it
    Cluster cluster(world, 2, line(2));
    for (std::size_t restart = 0; restart < 6; ++restart) {
      world.slow_disk(cluster[0], 40ms);
      cluster.update(cluster[0], restart + 1);
      cluster.expect_convergence();
      for (const NodeId id : cluster.ids()) world.crash(id).restart(id);
      cluster.expect_convergence();
    }
  });
  simulate({.options = limited}, [](World& world) {  // nobody else knows its updates
    Cluster cluster(world, 2, line(2));
    world.isolate(cluster[0]);
    for (std::size_t restart = 0; restart < 6; ++restart) {
      cluster.update(cluster[0], restart + 1);
      world.run_for(1'100ms).crash(cluster[0]).restart(cluster[0]);
      cluster.expect_convergence({cluster[0]});
    }
    world.heal();
    cluster.expect_convergence();
  });
  simulate({.options = limited},
           [](World& world) {  // many updates while a neighbour is away
             Cluster cluster(world, 3, line(3));
             const std::string old = cluster.add(cluster[0]);
             cluster.expect_convergence();
             world.isolate(cluster[2]);
             cluster.remove(cluster[1], old);
             for (int i = 0; i < 1'500; ++i) cluster.update(cluster[1], i % 2 == 0 ? 1 : 0);
             cluster.expect_convergence({cluster[0], cluster[1]});
             world.run_for(1s).crash(cluster[1]).run_for(1s).heal().restart(cluster[1]);
             cluster.expect_convergence();
             cluster.add(cluster[0]);
             cluster.expect_convergence();
             cluster.add(cluster[1]);
             cluster.expect_convergence();
             world.run_for(1s);
             for (const NodeId id : cluster.ids()) world.crash(id);
             world.run_for(1s);
             for (const NodeId id : cluster.ids()) world.restart(id);
             cluster.expect_convergence();
           });
  simulate({.options = limited}, [](World& world) {  // its neighbour waits for another one, too
    Cluster cluster(world, 4, {{0, 1}, {1, 2}, {1, 3}});
    cluster.add(cluster[1]);
    cluster.expect_convergence();
    world.isolate(cluster[0]).isolate(cluster[3]);
    for (const NodeId id : {cluster[0], cluster[1]}) cluster.add(id);
    world.run_for(1s).crash(cluster[0]).run_for(1s).heal().isolate(cluster[3]).restart(cluster[0]);
    cluster.expect_convergence({cluster[0], cluster[1], cluster[2]});
  });
  restart_after_any_work();
}

GRADED_TEST(Deltas, RandomFaults, 1,
            "all copies agree after partitions, restarts, and lost, late and duplicated messages "
            "(7d.1 to 7d.6)") {
  const sim::WorldOptions unreliable = {.network = {.loss = 10_percent,
                                                    .duplication = 10_percent,
                                                    .long_delay = 5_percent,
                                                    .max_delay = 3s},
                                        .max_events = 200'000};
  const sim::RandomFaults schedule = {
      .nodes = {5, 34, 63, 9}, .end = 6s, .cuts = 4, .partitions = 2, .drifts = 2};
  simulate({.options = unreliable, .faults = schedule, .runs = 10}, [&](World& world) {
    Cluster cluster(world, 4, ring(4));
    EXPECT_EQ(cluster.ids(), schedule.nodes) << "the faults must hit these nodes";
    Random random(world.seed(), "updates");
    while (world.now() < schedule.end && world.failure().empty()) {
      const auto update = random.next();
      cluster.update(cluster[random.below(4)], update);
      world.run_for(std::chrono::milliseconds(random.below(200)));
    }
    cluster.expect_convergence(10);
    for (int restart = 0; restart < 5; ++restart) {
      const std::size_t down = random.below(4);
      world.run_for(1200ms).crash(cluster[down]);  // a crash may undo updates of the last second
      cluster.update(cluster[(down + 1) % 4], random.next());
      world.restart(cluster[down]);
      for (std::size_t i = 0; i < 6; ++i) cluster.update(cluster[(down + i) % 4], random.next());
    }
    cluster.expect_convergence(10);
  });
  simulate({.options = limited, .runs = 5}, [](World& world) {  // additions and removals meet
    Cluster cluster(world, 3, line(3));
    Random random(world.seed(), "disputes");
    for (int round = 0; round < 10; ++round) {
      for (int i = 0; i < 4; ++i) {
        const NodeId at = cluster[random.below(3)];
        cluster.update_contended(at, random.below(2) == 0);
        world.run_for(random.below(3) * 30ms);
      }
      cluster.expect_conflict_resolved();
    }
  });
}

}  // namespace
}  // namespace octet::deltas::grader
