#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/topics/partition.h"

/// Tests for logs that diverge across leader changes.
namespace octet::topics::grader {
namespace {

/// Lets each replica lead in isolation, so that the logs diverge from offset 1. We show each record
/// by its epoch:
///
///     first    1  2 2 2 2  4
///     second   1  3 3
///     third    1  5 5 5
void diverge_logs(World& world, Partition& partition) {
  partition.elect(first);
  partition.append_committed(partition.batch());

  partition.pause_controller();
  world.partition({{first}, {second}, {third}});
  const std::vector<std::pair<NodeId, int>> leaders = {
      {first, 4}, {second, 2}, {first, 1}, {third, 3}};
  for (const auto& [leader, batches] : leaders) {
    partition.elect(leader, partition.all(), {leader});
    for (int i = 0; i < batches; ++i) {
      partition.wait_for_acknowledgement(partition.append(partition.batch(), Acks::leader));
    }
  }

  world.heal();
}

GRADED_TEST(Replicas, ReplicasDiverge, 2,
            "the logs converge after several leaders have appended records in isolation" +
                cite("6d.5")) {
  for (const std::size_t begin : {0U, 1U, 2U}) {
    simulate({.options = limited}, [=](World& world) {
      Partition partition(world, /*replicas=*/3);
      diverge_logs(world, partition);
      for (const std::size_t next : {0U, 1U, 2U}) {
        partition.elect(partition.replicas()[(begin + next) % 3]);
        partition.expect_log();
      }
    });
  }
}

GRADED_TEST(Replicas, ARestartBeforeAFailover, 2,
            "committed records survive when a follower restarts and then becomes leader" +
                cite("6d.5")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Partition partition(world, /*replicas=*/2);
    partition.elect(first);
    for (int i = 0; i < 3; ++i) partition.append_committed(partition.batch());

    world.isolate(second);
    partition.restart({second});
    world.run_for(500ms);
    world.crash(first);
    partition.elect(second, {second}, {second});
    partition.expect_log();
  });
}

GRADED_TEST(Replicas, ATruncationSurvivesARestart, 1,
            "records that a follower has removed don't reappear when it restarts" + cite("6d.5")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/3);
    diverge_logs(world, partition);
    partition.elect(second);
    const Offset last = partition.append_committed(partition.batch());

    world.crash(first);
    world.restart(first);
    partition.elect(first);
    const Offset next = partition.append_committed(partition.batch());
    EXPECT_EQ(next, last + 1) << "a truncated log must have the same end after a restart"
                              << cite("6d.5");
    partition.expect_log();
  });
}

}  // namespace
}  // namespace octet::topics::grader
