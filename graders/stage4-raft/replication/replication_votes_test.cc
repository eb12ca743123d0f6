#include "graders/stage4-raft/cluster.h"

/// The logs decide which server may lead (§5.4.1). Part 4a cannot test this: its logs are empty.
namespace octet::raft::grader {
namespace {

/// One server has many uncommitted entries of an old term. The others have committed fewer entries
/// of a newer term. Then that server and one of the others must elect a leader.
void elect_from_a_long_and_a_new_log(World& world) {
  Cluster cluster(world, 3);
  const NodeId old = cluster.wait_for_committing_leader();
  world.isolate(old);
  cluster.propose_many(old, 5);
  const std::vector<NodeId> others = cluster.others({old});
  const NodeId leader = cluster.wait_for_stable_leader(others);
  cluster.wait_until_committed(cluster.propose(leader), others, 2s);
  const NodeId newer = cluster.others({old, leader}).front();
  EXPECT_GT(cluster.view(old).log.size(), cluster.view(newer).log.size())
      << "the test proves nothing unless the old log is longer";
  world.crash(leader).heal();
  const NodeId winner = cluster.wait_for_stable_leader({old, newer});
  EXPECT_EQ(winner, newer) << "the log of " << name(old)
                           << " is longer, but its last term is older";
  cluster.wait_until_committed(cluster.propose(winner), {old, newer}, 2s);
}

/// The server with the long log still leads in its old term when it returns.
void return_as_a_stale_leader(World& world) {
  Cluster cluster(world, 3);
  const NodeId old = cluster.wait_for_stable_leader();
  world.isolate(old);
  cluster.propose_many(old, 5);
  const std::vector<NodeId> others = cluster.others({old});
  const NodeId leader = cluster.wait_for_stable_leader(others);
  cluster.wait_until_committed(cluster.propose(leader), others, 2s);
  world.crash(leader).heal().run_for(50ms);  // the old leader does not know the later term yet
  cluster.wait_for_stable_leader(cluster.others({leader}));
  cluster.expect_progress(cluster.others({leader}));
}

GRADED_TEST(
    Replication, TheNewerLogWins, 1,
    "a log with a later last term beats a longer log, even that of a stale leader (4a.2, 4a.5)") {
  simulate({.options = limited, .runs = 12}, elect_from_a_long_and_a_new_log);
  simulate({.options = limited, .runs = 5}, return_as_a_stale_leader);
}

/// One of two servers lacks committed entries. The other one has them, and knows that they are
/// committed or does not know it yet.
void elect_from_a_short_and_a_long_log(World& world, bool knows_it) {
  Cluster cluster(world, 3);
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId behind = cluster.others({leader}).front();
  const NodeId ahead = cluster.others({leader, behind}).front();
  world.partition({{leader, ahead}});
  if (knows_it) cluster.propose_many(leader, 5);
  std::vector<NodeId> know = {leader};
  if (knows_it) know.push_back(ahead);
  cluster.wait_until_committed(cluster.propose(leader), know, 2s);
  world.crash(leader).heal();
  EXPECT_EQ(cluster.wait_for_stable_leader({behind, ahead}), ahead)
      << name(behind) << " lacks committed entries";
  cluster.expect_progress({behind, ahead});
}

/// A server that lacks committed entries deposes the leader. Of the two, only the old leader can
/// win the next election.
void depose_the_longer_log(World& world) {
  Cluster cluster(world, 3);
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId behind = cluster.others({leader}).front();
  const NodeId last = cluster.others({leader}).back();
  world.isolate(behind);
  cluster.wait_until_committed(cluster.propose(leader), {leader}, 2s);
  world.run_for(2s).crash(last).heal();
  EXPECT_EQ(cluster.wait_for_stable_leader({behind, leader}), leader)
      << name(behind) << " lacks committed entries";
  cluster.expect_progress({behind, leader});
}

/// A candidate with a short log reaches only one voter.
void refuse_the_shorter_log(World& world) {
  Cluster cluster(world, 5);
  const NodeId leader = cluster.wait_for_stable_leader();
  const NodeId stale = cluster.others({leader}).front();
  const NodeId voter = cluster.others({leader}).back();
  world.isolate(stale);
  cluster.propose_many(leader, 5);
  world.run_for(2s);
  world.isolate(voter).run_for(1s);  // long enough to give up on its leader
  world.heal().partition({{stale, voter}});
  const auto asked = measure(world, {voter}, stale);
  for (int i = 0; i < 10; ++i) {
    const Term before = cluster.view(stale).term;
    asked->messages = 0;
    const auto campaigns = [&] { return cluster.view(stale).term > before; };
    if (!world.run_until(campaigns, 2s)) break;
    world.run_for(50ms);
    if (asked->messages == 0) continue;
    EXPECT_GE(number(cluster.view(voter).term), number(before) + 1)
        << name(voter) << " keeps its term, although " << name(stale)
        << ", a candidate of a later term, has sent it a message (4a.2)";
  }
  world.heal();
  cluster.wait_for_stable_leader();
}

GRADED_TEST(Replication, TheLongerLogWins, 1,
            "with equal last terms the longer log wins, but a voter that refuses still adopts the "
            "later term (4a.2, 4a.5)") {
  for (const bool knows_it : {true, false}) {
    simulate({.options = limited, .runs = 12}, elect_from_a_short_and_a_long_log, knows_it);
  }
  simulate({.options = limited, .runs = 5}, depose_the_longer_log);
  simulate({.options = limited, .runs = 5}, refuse_the_shorter_log);
}

}  // namespace
}  // namespace octet::raft::grader
