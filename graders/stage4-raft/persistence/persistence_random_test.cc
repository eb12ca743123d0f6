#include "graders/stage4-raft/nemesis_runs.h"

/// Crashes at any moment.
namespace octet::raft::grader {
namespace {

/// The first reply of a follower is late, so the leader sends an entry again, together with a new
/// one. The follower crashes while it handles that request, and must still have the first entry.
void crash_at_a_repeated_entry(World& world, std::size_t effects) {
  Cluster cluster(world, 3);
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId reachable = cluster.others({leader}).front();
  world.partition({{leader, reachable}});
  world.delay(sent_by(reachable), 150ms);
  const std::string first = cluster.propose(leader);
  world.run_until([&] { return cluster.has_in_log(reachable, first); }, 150ms);
  cluster.propose(leader);
  world.crash_after_effects(reachable, effects).run_for(300ms);  // the late reply arrives
  world.restart(reachable).heal();
  cluster.expect_progress();
}

GRADED_TEST(Persistence, ACrashInAnyHandler, 1,
            "no committed entry is lost when a server crashes after any effect of any "
            "handler (4b.3, 4c.1)") {
  for (const std::size_t effects : {0U, 1U, 2U, 3U, 4U}) {
    simulate({.options = limited, .runs = 2}, crash_at_a_repeated_entry, effects);
    for (const bool of_leader : {true, false}) {
      simulate({.options = limited, .runs = 2}, [=](World& world) {
        Cluster cluster(world, 3);
        for (int round = 0; round < 4; ++round) {
          const NodeId leader = cluster.wait_for_stable_leader();
          const NodeId crashes = of_leader ? leader : cluster.others({leader}).front();
          cluster.propose_many(leader, 3);
          world.crash_after_effects(crashes, effects);
          cluster.propose_many(leader, 3);
          world.run_for(2s);
          world.restart(crashes);
          cluster.expect_progress();
        }
      });
    }
  }
}

/// A new leader restarts at once, and then gets all its votes once more.
void restart_a_new_leader(World& world) {
  CheckedCluster cluster(world, 3);
  world.duplicate(every_message, 50ms);
  const NodeId leader = cluster.wait_for_leader();
  world.run_for(20ms).crash(leader).restart(leader);
  cluster.expect_progress();
}

GRADED_TEST(Persistence, RandomCrashes, 1,
            "all servers keep one log despite crashes, slow disks, partitions and message "
            "loss (4c.1 to 4c.3)") {
  for (const std::size_t size : {2U, 3U, 5U, 7U}) {
    const sim::RandomFaults schedule{.nodes = servers_of_size(size),
                                     .end = 20s,
                                     .longest = 3s,
                                     .crashes = 8,
                                     .handler_crashes = 8,
                                     .pauses = 2,
                                     .cuts = 4,
                                     .partitions = 3,
                                     .slow_disks = 3};
    std::size_t committed = 0;
    std::size_t terms = 0;
    simulate({.options = unreliable, .faults = schedule, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      cluster.keep_proposing(30ms, 20s);
      world.run_for(21s);
      cluster.expect_progress();
      committed += cluster.committed().size();
      terms += cluster.figure3().leaders().size();
    });
    EXPECT_GT(committed, 200U) << "too few commands were committed for this test to prove much";
    EXPECT_GT(terms, 12U) << "too few leaders were elected for this test to prove much";
  }
}

GRADED_TEST(Persistence, AcknowledgedStateIsDurable, 1,
            "a server restarts with each term, vote and entry that it has told others about (4a.4, "
            "4c.1 to 4c.3)") {
  simulate({.options = limited, .runs = 3}, restart_a_new_leader);
  simulate_with_nemesis({.runs = 150});
}

}  // namespace
}  // namespace octet::raft::grader
