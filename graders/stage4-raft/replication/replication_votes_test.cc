#include "graders/harness/coverage.h"
#include "graders/stage4-raft/cluster.h"

/// Tests the election restriction (§5.4.1), which part 4a can't cover without proposing commands.
namespace octet::raft::grader {
namespace {

/// Holds an election between a server with many uncommitted entries from an old term and a server
/// with fewer entries that were committed in a newer term.
void elect_from_a_long_and_a_new_log(World& world) {
  Cluster cluster(world, /*size=*/3);
  const NodeId old = cluster.wait_for_committing_leader();

  world.isolate(old);
  cluster.propose_many(old, 5);

  const std::vector<NodeId> others = cluster.others({old});
  const NodeId leader = cluster.wait_for_stable_leader(others);
  cluster.wait_until_committed(cluster.propose(leader), others, 2s);

  const NodeId newer = cluster.others({old, leader}).front();
  if (cluster.end_of_log(old) > cluster.end_of_log(newer)) grading::mark("the old log is longer");

  world.crash(leader);
  world.heal();
  const NodeId winner = cluster.wait_for_stable_leader({old, newer});
  EXPECT_EQ(winner, newer) << about_field(old, "role") << about_field(newer, "voted_for")
                           << name(old) << " leads instead of " << name(newer)
                           << ", whose log had the later last term" << cite("4a.5");
  cluster.wait_until_committed(cluster.propose(winner), {old, newer}, 2s);
}

GRADED_TEST(Replication, TheNewerLogWins, 1,
            "a log with a later last term beats a longer log" + cite("4a.5")) {
  grading::expect_marks({"the old log is longer"});
  simulate({.options = limited, .runs = 12}, elect_from_a_long_and_a_new_log);
}

/// Holds an election between a server that is missing committed entries and one that stores them.
/// `knows_it` selects whether the latter has learned of the commit.
void elect_from_a_short_and_a_long_log(World& world, bool knows_it) {
  Cluster cluster(world, /*size=*/3);
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId behind = cluster.others({leader}).front();
  const NodeId ahead = cluster.others({leader, behind}).front();

  world.partition({{leader, ahead}});
  if (knows_it) cluster.propose_many(leader, 5);
  std::vector<NodeId> know = {leader};
  if (knows_it) know.push_back(ahead);
  cluster.wait_until_committed(cluster.propose(leader), know, 2s);

  world.crash(leader);
  world.heal();
  EXPECT_EQ(cluster.wait_for_stable_leader({behind, ahead}), ahead)
      << about_field(behind, "role") << about_field(ahead, "voted_for") << name(behind)
      << " leads instead of " << name(ahead) << ", which had the committed entries" << cite("4a.5");
  cluster.expect_progress({behind, ahead});
}

GRADED_TEST(Replication, TheLongerLogWins, 1,
            "if two logs end in the same term, the longer one wins" + cite("4a.5")) {
  for (const bool knows_it : {true, false}) {
    simulate({.options = limited, .runs = 12}, elect_from_a_short_and_a_long_log, knows_it);
  }
}

}  // namespace
}  // namespace octet::raft::grader
