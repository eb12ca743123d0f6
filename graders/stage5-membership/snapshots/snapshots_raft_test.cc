#include "graders/stage4-raft/basic_rules.h"
#include "graders/stage4-raft/nemesis_runs.h"
#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

/// Regression tests for the rules of stage 4, since snapshots affect most functions of a Raft
/// server.
namespace octet::raft::grader {
namespace {

GRADED_TEST(Snapshots, TheRulesOfRaftStillHold, 1,
            "a server with snapshots still commits commands and rejects proposals as in stage 4" +
                cite("4a.1", "4a.2", "4a.3", "5c.4")) {
  expect_old_replies_not_to_count();
  expect_followers_to_refuse_proposals();
  using enum ExtraRule;
  simulate_with_nemesis({.extra = {terms_of_replies, lasting_votes, durable_votes, heartbeats,
                                   commits_own_term, refused_proposals},
                         .runs = 50});
}

GRADED_TEST(Snapshots, ElectionsStillWork, 1,
            "a server with snapshots still keeps the configured timeouts, and counts only one vote "
            "per server" +
                cite("4a.1", "4a.2", "4a.3", "4a.4", "4a.5", "4a.6", "4a.7")) {
  expect_one_vote_of_each_server();
  expect_the_configured_times();
}

/// Proposes many short commands after a long one, checking that the leader doesn't keep resending
/// the long one to a crashed follower.
void propose_without_a_follower(World& world) {
  SnapshotCluster cluster(world, {.max_bytes = 20'000});
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId down = cluster.others({leader}).front();

  world.crash(down);
  const auto traffic = measure(world, {down}, leader);
  cluster.propose(leader, /*bytes=*/20'000);
  cluster.propose_many(leader, 40);
  world.run_for(cluster.heartbeats(1));

  // 4b.7 allows three times the new commands, plus three full messages per interval. Sending the
  // long command along with each short one would take 41 messages.
  constexpr std::uint64_t max_full_messages = 15;
  EXPECT_LE(traffic->bytes, max_full_messages * cluster.config().max_bytes)
      << "the leader sends too many bytes to " << name(down) << ", which is down, in one "
      << "heartbeat_interval; the new commands total only about 20000 bytes" << cite("4b.7");
}

GRADED_TEST(Snapshots, TrafficIsStillBounded, 1,
            "a server with snapshots still respects max_bytes and sends no needless messages" +
                cite("4b.7")) {
  expect_duplicates_to_cause_nothing();
  expect_messages_of_max_bytes();
  simulate({.options = limited}, propose_without_a_follower);
}

/// Now that the log contains internal entries, we check that a command can still start with any
/// byte, including one that the solution uses to tag those entries.
GRADED_TEST(Snapshots, ACommandMayBeginWithAnyByte, 1,
            "a server never mistakes a command for an internal log entry" + cite("4b.4")) {
  simulate({.options = limited}, [](World& world) {
    SnapshotCluster cluster(world, {});
    const NodeId leader = cluster.wait_for_stable_leader();
    for (int byte = 0; byte < 256; ++byte) {
      const std::string command(1, static_cast<char>(byte));
      cluster.propose(leader, command);
      cluster.wait_until_committed(command, {leader}, cluster.election_bound());
    }
  });
}

}  // namespace
}  // namespace octet::raft::grader
