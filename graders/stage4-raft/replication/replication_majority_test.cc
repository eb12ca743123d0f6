#include <map>
#include <string>
#include <vector>

#include "graders/stage4-raft/basic_rules.h"
#include "graders/stage4-raft/nemesis_runs.h"

/// Tests for the commit rule and for responses to proposals (§5.3, §8).
namespace octet::raft::grader {
namespace {

GRADED_TEST(Replication, AMinorityCommitsNothing, 1,
            "a leader commits only entries that are in the logs of a majority" + cite("4b.5")) {
  const auto lose_the_majority = [](std::size_t size, const Config& config) {
    simulate({.options = limited}, [&](World& world) {
      Cluster cluster(world, size, config);
      const NodeId leader = cluster.wait_for_committing_leader();
      const std::size_t before = cluster.committed().size();

      // Leave the leader with the largest possible minority.
      std::vector<NodeId> minority = {leader};
      for (const NodeId id : cluster.others({leader})) {
        if (minority.size() < size / 2) minority.push_back(id);
      }

      cluster.connect({minority});
      cluster.propose_many(leader, 5);
      world.run_for(cluster.election_bound());
      EXPECT_EQ(cluster.committed().size(), before)
          << about_field(leader, "commit_index") << "commands are committed, although "
          << name(leader) << " is cut off in a group of " << minority.size() << " of " << size
          << " servers" << cite("4b.5");

      cluster.connect_all();
      cluster.expect_agreement();
    });
  };
  for (const Config& config : {Config(), with_long_timeouts()}) {
    for (const std::size_t size : {2U, 3U, 4U, 5U}) lose_the_majority(size, config);
  }
}

GRADED_TEST(Replication, OnlyRepliesCount, 1,
            "a leader counts a follower only for entries that the follower has acknowledged" +
                cite("4b.5")) {
  simulate({.options = limited, .runs = 5}, [](World& world) {
    Cluster cluster(world, /*size=*/3);
    const NodeId leader = cluster.wait_for_committing_leader();
    const NodeId reachable = cluster.others({leader}).front();
    cluster.connect({{leader, reachable}});

    const std::string first = cluster.propose(leader);
    cluster.wait_until_in_log(first, reachable, cluster.heartbeats(10));

    world.cut_one_way(leader, reachable);
    const std::string second = cluster.propose(leader);
    world.run_for(cluster.heartbeats(2));
    EXPECT_FALSE(cluster.is_committed(second))
        << about_field(leader, "commit_index") << quote(second)
        << " is committed, although no other server has received it" << cite("4b.5");

    cluster.connect_all();
    cluster.expect_agreement();
    EXPECT_TRUE(cluster.is_committed(first))
        << about_field(reachable, "log") << quote(first)
        << " is not committed, although a majority had it" << cite("4b.6", "4b.3");
  });
}

GRADED_TEST(Replication, OnlyTheLeaderAcceptsProposals, 1,
            "a follower either rejects a proposal or forwards it to the leader" + cite("4b.8")) {
  expect_followers_to_refuse_proposals();
}

/// Instead of rejecting such a proposal, a server may hold on to it until a leader is elected.
GRADED_TEST(
    Replication, AProposalBeforeTheFirstElection, 1,
    "a proposal that arrives before there is a leader is either rejected once or committed" +
        cite("4b.8")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/3);
    std::vector<std::string> commands;
    for (const NodeId id : cluster.servers()) commands.push_back(cluster.propose(id));

    cluster.expect_agreement();
    if (cluster.figure3().leaders().size() > 1) return;  // a failover can legally lose entries
    world.run_for(cluster.heartbeats(20));

    std::map<std::string, std::size_t> ends;
    for (const NodeId id : cluster.servers()) {
      for (const NotLeader& refusal : refusals(world, id)) ++ends[refusal.command];
    }
    for (const std::string& command : commands) {
      EXPECT_EQ(ends[command] + (cluster.is_committed(command) ? 1 : 0), 1U)
          << "a proposal before the first election must be either rejected once or committed, but "
          << fate_of(cluster, command, ends[command]) << cite("4b.8").as(FailureKind::progress);
    }
  });
}

GRADED_TEST(Replication, NotLeaderNamesTheCurrentLeader, 1,
            "under random faults, NotLeader never names anyone but the leader of the current term" +
                cite("4b.8")) {
  simulate_with_nemesis({.crashes = false, .extra = {ExtraRule::refused_proposals}, .runs = 6});
}

}  // namespace
}  // namespace octet::raft::grader
