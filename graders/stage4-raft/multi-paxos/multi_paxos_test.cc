// Part 4j: Multi-Paxos. Most scenarios are shared with the other protocols and live in challenges/,
// while multi_paxos_cluster.h checks every vote.

#include <algorithm>

#include "graders/harness/coverage.h"
#include "graders/stage4-raft/challenges/log_scenarios.h"
#include "graders/stage4-raft/multi-paxos/multi_paxos_cluster.h"

namespace octet::multi_paxos::grader {
namespace {

constexpr MakeLog make_cluster = make_log<MultiPaxosCluster>;

GRADED_TEST(MultiPaxos, AStableLeader, 2,
            "without faults, the leader stays and all servers report the same commands" +
                cite("L1", "L2", "L4", "L5")) {
  expect_all_to_report_the_same(make_cluster);
}

GRADED_TEST(MultiPaxos, CommandsAreCheap, 1,
            "the leader commits a command in one round trip, with few messages and bytes" +
                cite("L5")) {
  expect_commands_to_be_cheap(make_cluster);
}

GRADED_TEST(MultiPaxos, LostMessagesAreResent, 1,
            "the leader resends lost messages without waiting for another command" + cite("L4")) {
  expect_lost_messages_to_be_repeated(make_cluster);
}

/// Leaves a hole for the next leader to fill: the followers miss `missed` commands but receive the
/// following one, and the leader crashes before retransmitting.
void leave_a_hole(World& world, std::size_t missed) {
  const auto cluster = make_cluster(world, /*size=*/3, /*config=*/{});
  const NodeId leader = cluster->wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster->others({leader});

  // 1. The first commands are lost on their way to the followers.
  world.drop(sent_by(leader));
  cluster->propose_many(leader, missed);
  world.run_for(3ms);
  world.heal();

  // 2. The last one arrives, but the leader crashes without hearing the votes.
  for (const NodeId id : rest) world.cut_one_way(id, leader);
  const std::string last = cluster->propose(leader);
  world.run_for(15ms);
  world.crash(leader);

  // 3. The next leader has to fill the hole before it can report the last command.
  const auto has_voted = [&](NodeId id) {
    const std::vector<Vote> votes = world.view<View>(id).votes;
    return std::ranges::any_of(votes, [&](const Vote& vote) { return vote.entry.command == last; });
  };
  if (std::ranges::any_of(rest, has_voted)) {  // some designs vote only in slot order
    const auto is_reported = [&] { return cluster->is_committed(last); };
    EXPECT_TRUE(world.run_until(is_reported, cluster->election_bound()))
        << "a surviving server voted for " << in_quotes(last)
        << " in a slot after a hole, but no new leader has committed that command" << cite("4j.4");
  }

  cluster->expect_progress(rest);
  world.heal();
  world.restart(leader);
  cluster->expect_agreement();
}

/// Isolates the leader right after it learns a slot, and then connects the successor to that old
/// leader alone, so that the two have to finish the slot together. Returns the successor.
NodeId finish_a_learned_slot(LogCluster& cluster) {
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster.others({leader});
  cluster.wait_until_committed(cluster.propose(leader), {leader}, cluster.election_bound());

  cluster.connect({rest});
  const NodeId next = cluster.wait_for_leader(rest);
  cluster.connect({{leader, next}});
  cluster.expect_progress({leader, next});
  cluster.connect_all();
  return next;
}

/// Gives an isolated leader `commands` proposals, possibly exceeding its limit on open slots, and
/// then forces failovers until that server is re-elected without having restarted.
void lead_again(World& world, std::size_t commands) {
  const auto cluster = make_cluster(world, /*size=*/3, /*config=*/{});
  const NodeId first = cluster->wait_for_committing_leader();

  cluster->connect({cluster->others({first})});
  cluster->propose_many(first, commands);
  cluster->expect_progress(cluster->others({first}));

  cluster->connect_all();
  cluster->expect_agreement();

  for (int round = 0; round < 20; ++round) {
    if (finish_a_learned_slot(*cluster) == first) break;
  }
  cluster->expect_agreement();
}

GRADED_TEST(
    MultiPaxos, ANewLeader, 2,
    "a new leader keeps its predecessor's chosen entries, even if another server has more votes" +
        cite("L4", "4j.2")) {
  expect_leaders_to_be_replaced(make_cluster);
}

GRADED_TEST(
    MultiPaxos, AMinorityCommitsNothing, 1,
    "a minority neither elects a leader nor chooses an entry, even if its messages are duplicated" +
        cite("4j.2", "4j.3")) {
  expect_a_minority_to_commit_nothing(make_cluster);
}

GRADED_TEST(MultiPaxos, HolesAreFilled, 1,
            "a new leader fills the holes between the slots of its predecessor" + cite("4j.4")) {
  for (const std::size_t missed : {1U, 3U}) {
    simulate({.options = limited, .runs = 3}, leave_a_hole, missed);
  }
}

GRADED_TEST(MultiPaxos, AFormerLeaderLeadsAgain, 1,
            "a deposed leader that is elected again finishes the open slots of its predecessor" +
                cite("L4", "4j.1", "4j.2")) {
  for (const std::size_t commands : {1U, 300U}) {
    simulate({.options = limited, .runs = 2}, lead_again, commands);
  }
}

GRADED_TEST(MultiPaxos, StaleVotesAreIgnored, 1,
            "a leader does not count delayed votes from one of its earlier ballots" +
                cite("4j.3")) {
  grading::expect_marks({"the old leader leads again"});
  simulate({.options = limited, .runs = 12}, [](World& world) {
    MultiPaxosCluster cluster(world, {servers_of_size(5)});
    const NodeId leader = cluster.wait_for_committing_leader();
    const std::vector<NodeId> rest = cluster.others({leader});
    const Duration late = 6s;
    const Duration again = world.now() + late;

    // 1. The leader's commands reach one follower, whose votes will be redelivered in 6 s.
    cluster.connect({{leader, rest[0]}});
    world.duplicate(sent_to(leader), late);
    cluster.propose_many(leader, 8);
    world.run_for(60ms);
    world.heal();

    // 2. The other three servers elect a leader and start overwriting those slots.
    cluster.connect({cluster.others({leader, rest[0]})});
    cluster.expect_progress(cluster.others({leader, rest[0]}));

    // 3. Re-elect the old leader by speeding up its clock and isolating any other winner.
    world.skew_clock(leader, /*parts_per_million=*/1'500'000);
    for (NodeId other = cluster.wait_for_leader(cluster.others({leader, rest[0]}));
         other != leader;) {
      if (world.now() > again) return;  // too late for step 4, which is not the solution's fault
      cluster.connect({cluster.others({other})});
      other = cluster.wait_for_leader(cluster.others({other}));
    }
    grading::mark("the old leader leads again");
    world.skew_clock(leader, 0);
    world.drop([&](const Envelope& sent) { return sent.from == rest[0]; });

    // 4. New commands reach a different follower. The stale votes must not complete a majority.
    cluster.connect({{leader, rest[1]}});
    cluster.propose_many(leader, 3);
    world.run_for(15ms);
    world.heal_one_way(rest[0], leader);
    world.run_for(std::max(again - world.now(), Duration()) + 100ms);
    world.heal();
    cluster.expect_agreement();
  });
}

GRADED_TEST(MultiPaxos, ACrashInEachStep, 1,
            "a chosen entry survives a crash before, between or after the writes of any step of a "
            "failover" +
                cite("L3", "4j.1")) {
  expect_to_survive_a_crash_in_each_step(make_cluster);
}

GRADED_TEST(MultiPaxos, InterruptedBallots, 2,
            "a chosen entry survives a rapid succession of leaders and crashes" +
                cite("L3", "4j.1", "4j.2", "4j.3")) {
  expect_to_survive_changing_leaders(make_cluster);
}

GRADED_TEST(MultiPaxos, RandomFaults, 3,
            "all rules hold when faults strike around promises and votes" +
                cite("L1", "L2", "L3", "L4")) {
  expect_to_survive_all_faults(make_cluster);
}

GRADED_TEST(MultiPaxos, KeyValueStore, 3,
            "your store passes the simulated tests of 4d on this log" + cite("L6")) {
  expect_the_store_to_work(make_cluster, Algorithm::multi_paxos);
}

}  // namespace
}  // namespace octet::multi_paxos::grader
