// Part 4c: crash recovery (§5.1 and the persistent state in Figure 2). Start with this file and
// continue with persistence_vote_test.cc. The remaining files crash servers at arbitrary points,
// using random faults and model checking.

#include "graders/stage4-raft/cluster.h"

namespace octet::raft::grader {
namespace {

void restart_all(World& world, std::size_t size, std::size_t commands) {
  constexpr std::size_t rounds = 3;
  Cluster cluster(world, size);

  for (std::size_t round = 0; round < rounds; ++round) {
    cluster.propose_many(cluster.wait_for_stable_leader(), commands, /*bytes=*/100);
    cluster.expect_progress();
    for (const NodeId id : cluster.servers()) world.crash(id);
    for (const NodeId id : cluster.servers()) world.restart(id);
  }

  cluster.expect_progress();

  // Each round commits `commands` and one more in expect_progress(), and we have just added
  // another.
  EXPECT_GT(cluster.committed().size(), rounds * (commands + 1))
      << cluster.about_replication({})
      << "too few commands are committed, although they were proposed to a leader long before a "
         "restart"
      << cite("4c.1", "4c.3");
  for (const NodeId id : cluster.servers()) {
    EXPECT_EQ(cluster.committed_at(id), cluster.committed().size())
        << about_field(id, "commit_index") << name(id)
        << " has not applied all committed commands since it restarted" << cite("4b.6", "4c.3");
  }
}

GRADED_TEST(
    Persistence, AllRestart, 1,
    "after all servers have restarted, they apply all committed entries again, in the same order" +
        cite("4c.3")) {
  for (const std::size_t size : {1U, 2U, 3U, 5U}) {
    simulate({.options = limited, .runs = 2}, restart_all, size, /*commands=*/5U);
  }
  // Recover from over a thousand records, whose commands together exceed max_bytes.
  grading::simulate_untraced(
      limited, [](World& world) { restart_all(world, /*size=*/1, /*commands=*/350); });
}

GRADED_TEST(Persistence, OneRestarts, 1,
            "a restarted server recovers its log and receives the entries that it missed" +
                cite("4b.6", "4c.3")) {
  simulate({.options = limited, .runs = 5}, [](World& world) {
    Cluster cluster(world, /*size=*/3);
    const NodeId leader = cluster.wait_for_committing_leader();
    const NodeId down = cluster.others({leader}).front();

    world.crash(down);
    cluster.propose_many(leader, 20);
    cluster.expect_progress(cluster.others({down}));

    // Now the restarted server is needed for a majority.
    world.crash(leader);
    world.restart(down);
    cluster.expect_progress(cluster.others({leader}));

    world.restart(leader);
    cluster.expect_progress();
  });
}

GRADED_TEST(Persistence, TruncationIsDurable, 1,
            "entries that a server has removed from its log do not come back after a restart" +
                cite("4c.3")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, /*size=*/3);
    const NodeId old = cluster.wait_for_committing_leader();

    world.isolate(old);
    cluster.propose_many(old, 10);
    const std::string removed = cluster.propose(old);
    // The new leader appends fewer entries than the old leader will have to truncate.
    cluster.expect_progress(cluster.others({old}));

    world.heal();
    cluster.expect_progress();

    world.run_for(1s);
    world.crash(old);
    world.restart(old);
    EXPECT_FALSE(cluster.has_in_log(old, removed))
        << about_field(old, "log") << name(old) << " restarts with " << quote(removed)
        << ", although it had already applied the entries of a later leader that lacks it"
        << cite("4c.3");
    cluster.expect_progress();
  });
}

GRADED_TEST(Persistence, PersistBeforeReply, 1,
            "a server counts toward an entry's majority only once the entry is on its disk" +
                cite("4c.2")) {
  for (const std::size_t size : {2U, 3U, 5U}) {
    simulate({.options = limited, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      const NodeId leader = cluster.wait_for_committing_leader();
      const std::vector<NodeId> followers = cluster.others({leader});

      for (const NodeId id : followers) world.slow_disk(id, 2s);
      const std::string command = cluster.propose(leader);
      world.run_for(1s);
      EXPECT_FALSE(cluster.is_committed(command))
          << about_field(leader, "commit_index") << quote(command)
          << " is committed, although no follower of " << name(leader)
          << " has had the time to write it to its disk" << cite("4c.2");

      for (const NodeId id : followers) {
        world.crash(id);
        world.slow_disk(id, 500us);
        world.restart(id);
      }
      cluster.expect_progress();
    });
  }
}

}  // namespace
}  // namespace octet::raft::grader
