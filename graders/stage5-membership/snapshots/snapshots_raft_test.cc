#include "graders/stage4-raft/basic_rules.h"
#include "graders/stage5-membership/snapshots/snapshot_cluster.h"
#include "runtime/random.h"

/// Snapshots change most functions of a Raft server, so this file checks the rules of stage 4
/// again.
namespace octet::raft::grader {
namespace {

/// A leader is elected again, with uncommitted entries of its first term. They reach the follower
/// one by one, before any entry of the new term (Figure 8).
void lead_with_old_entries(World& world) {
  SnapshotCluster cluster(world, {.max_bytes = 10});
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId follower = cluster.others({leader}).front();
  cluster.connect({});
  const std::string first = cluster.propose(leader);
  cluster.propose_many(leader, 5);
  world.run_for(200ms).crash(leader).restart(leader);
  cluster.connect({{leader, follower}});
  const Index old_end = cluster.end_of_log(leader);
  world.run_until([&] { return cluster.is_committed(first); }, cluster.election_bound());
  EXPECT_TRUE(!cluster.is_committed(first) || cluster.end_of_log(follower) > old_end)
      << name(leader) << " must not commit " << quote(first) << " of an earlier term, because "
      << name(follower) << " has no entry of the new term yet (4b.5)";
}

/// Splits the servers into two random groups, again and again, often right after an election. So
/// the logs get uncommitted entries of many terms.
void change_leaders_often(World& world, std::size_t members) {
  SnapshotCluster cluster(
      world, {.members = members, .snapshot_interval = 10, .snapshot_delay = 4, .max_bytes = 50});
  Random random(world.seed(), "groups");
  for (int i = 0; i < 40; ++i) {
    std::vector<NodeId> few;
    for (const NodeId id : cluster.servers()) {
      if (random.below(3) == 0) few.push_back(id);
    }
    cluster.connect({few, cluster.others(few)});
    for (const NodeId id : cluster.leaders()) cluster.propose_many(id, random.below(8));
    const std::size_t leaders = cluster.figure3().leaders().size();
    world.run_until([&] { return cluster.figure3().leaders().size() > leaders; }, 700ms);
    world.run_for(std::chrono::milliseconds(random.below(40)));
  }
  cluster.reconnect_and_expect_progress();
}

/// A follower is down while short commands follow a long one.
void propose_without_a_follower(World& world) {
  SnapshotCluster cluster(world, {.max_bytes = 20'000});
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId down = cluster.others({leader}).front();
  const auto traffic = measure(world.crash(down), {down}, leader);
  cluster.propose(leader, 20'000);
  cluster.propose_many(leader, 40);
  world.run_for(cluster.heartbeats(1));
  EXPECT_LE(traffic->bytes, 15 * 20'000U)
      << "bytes for " << name(down) << ", which is down, in one heartbeat_interval; the new "
      << "commands have little more than 20000 (4b.7)";
}

GRADED_TEST(Snapshots, TheRulesOfRaftStillHold, 1,
            "a server with snapshots still elects, commits and refuses as in stage 4 (4a.1 to "
            "4c.3, 5c.4)") {
  expect_one_vote_of_each_server();
  expect_old_votes_not_to_count();
  expect_candidates_to_follow();
  expect_candidates_to_adopt_terms();
  expect_the_configured_times();
  expect_old_replies_not_to_count();
  expect_duplicates_to_cause_nothing();
  expect_messages_of_max_bytes();
  expect_followers_to_refuse_proposals();
  expect_refused_requests_to_be_heartbeats();
  simulate({.options = limited, .runs = 2}, lead_with_old_entries);
  simulate({.options = limited}, propose_without_a_follower);
  for (const std::size_t members : {3U, 4U, 5U}) {
    simulate({.options = unreliable, .runs = 10},
             [=](World& world) { change_leaders_often(world, members); });
  }
}

}  // namespace
}  // namespace octet::raft::grader
