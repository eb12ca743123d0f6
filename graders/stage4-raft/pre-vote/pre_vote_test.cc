// Part 4f: pre-vote (dissertation, §9.6). Start with this file, which checks that a server that
// can't win doesn't disrupt the cluster. Liveness is covered by pre_vote_elections_test.cc, and the
// counting of replies by pre_vote_answers_test.cc.

#include <functional>
#include <string>

#include "graders/stage4-raft/pre-vote/leadership.h"

namespace octet::raft::grader {
namespace {

constexpr Duration long_time = 20s;

/// Checks what an isolated server has written and sent during long_time.
void expect_bounded_cost(World& world, NodeId away, std::size_t records, std::uint64_t sent) {
  EXPECT_LE(world.durable_records(away).size(), records + max_records_in_isolation)
      << name(away) << " persisted too many records while it heard from no leader" << cite("4f.1");
  EXPECT_LE(sent, max_messages_in_isolation)
      << name(away) << " sent too many messages to one server in " << long_time / 1s
      << " s without a leader" << cite("4f.1");
}

using Fault = std::function<void(World&, const Cluster&, NodeId leader, NodeId away)>;

/// Applies the fault `lose` to one follower, and expects no term to change during or after the
/// fault.
void lose_a_follower(std::size_t size, const std::string& what, const Fault& lose) {
  simulate({.options = limited, .runs = 3}, [&](World& world) {
    Cluster cluster(world, size, with_pre_vote());
    const NodeId leader = cluster.wait_for_committing_leader();
    const NodeId away = cluster.others({leader}).front();
    const NodeId other = cluster.others({leader}).back();
    const Leadership before = leadership(cluster);
    const std::size_t records = world.durable_records(away).size();
    const auto sent = measure(world, {other}, away);

    lose(world, cluster, leader, away);
    world.run_for(long_time);
    expect_unchanged(cluster, before, "a period in which " + what);
    expect_bounded_cost(world, away, records, sent->messages);

    // Commit a command so that the follower rejoins with an outdated log.
    cluster.wait_until_committed(cluster.propose(leader), {leader}, cluster.heartbeats(20));
    world.heal();
    world.resume(away);
    world.run_for(3s);
    expect_unchanged(cluster, before, "the end of a period in which " + what);
    cluster.expect_progress();
  });
}

GRADED_TEST(PreVote, AnIsolatedFollowerKeepsItsTerm, 2,
            "an isolated follower keeps its term, persists nothing, and does not disrupt the "
            "leader when it returns" +
                cite("4f.1", "4f.2")) {
  for (const std::size_t size : {3U, 5U}) {
    lose_a_follower(size, "a follower was isolated",
                    [](World& world, auto&, NodeId, NodeId away) { world.isolate(away); });
    lose_a_follower(
        size, "a follower did not hear the leader, but the leader heard it",
        [](World& world, auto&, NodeId leader, NodeId away) { world.cut_one_way(leader, away); });
    lose_a_follower(size, "a follower could send but not receive",
                    [](World& world, const Cluster& cluster, NodeId, NodeId away) {
                      for (const NodeId id : cluster.others({away})) world.cut_one_way(id, away);
                    });
    lose_a_follower(size, "a follower reached all but the leader",
                    [](World& world, auto&, NodeId leader, NodeId away) {
                      world.cut_one_way(leader, away);
                      world.cut_one_way(away, leader);
                    });
    lose_a_follower(size, "a follower was paused",
                    [](World& world, auto&, NodeId, NodeId away) { world.pause(away); });
  }
}

/// One follower is cut off from the leader and keeps requesting pre-votes. The other loses contact
/// for 550 ms at a time, which is over half of election_timeout but not enough to grant a pre-vote.
GRADED_TEST(PreVote, NoPreVoteWhileALeaderIsHeard, 1,
            "a server grants no pre-vote until a full election_timeout after it last heard from "
            "its leader" +
                cite("4f.2")) {
  simulate({.options = limited}, [](World& world) {
    Config config = with_pre_vote();
    config.election_timeout = 1s;
    Cluster cluster(world, /*size=*/3, config);
    const NodeId leader = cluster.wait_for_committing_leader();
    const NodeId reachable = cluster.others({leader}).front();
    const Leadership before = leadership(cluster);

    world.cut_one_way(leader, cluster.others({leader}).back());
    for (int i = 0; i < 200; ++i) {
      world.cut_one_way(leader, reachable);
      world.run_for(550ms);
      world.heal_one_way(leader, reachable);
      world.run_for(250ms);
    }

    expect_unchanged(cluster, before, "brief outages, each shorter than election_timeout");
  });
}

/// Crashes the leader, leaving a bare majority in which only `ahead` has the last committed entry.
/// We slow that server's clock so that the outdated servers time out first.
void elect_among_outdated_logs(World& world, std::size_t size) {
  Cluster cluster(world, size, with_pre_vote());
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> others = cluster.others({leader});
  const std::vector<NodeId> up_to_date = grading::first_of(others, cluster.majority() - 1);
  const std::vector<NodeId> behind = without(others, up_to_date);
  const NodeId ahead = others.front();

  // 1. Commit a command on a bare majority.
  world.skew_clock(ahead, half_speed);
  world.run_for(1s);
  for (const NodeId id : behind) world.isolate(id);
  const std::string command = cluster.propose(leader);
  cluster.wait_until_committed(command, {leader, ahead}, cluster.heartbeats(20));

  // 2. From now on, no server that lacks the command may start an election.
  const Term term = cluster.view(leader).term;
  world.always("no candidate with an old log", [=, &cluster, &world]() -> Violation {
    for (const NodeId id : behind) {
      if (!world.is_up(id) || cluster.has_in_log(id, command)) continue;
      const View now = cluster.view(id);
      if (now.term <= term || now.voted_for != id) continue;
      return name(id) + " started an election in term " + std::to_string(number(now.term)) +
             ", although a majority could not vote for it: its log lacks " + quote(command) +
             ", which they have" + cite("4f.2");
    }
    return "";
  });

  // 3. Crash every server that has the command, except for `ahead`.
  for (const NodeId id : cluster.others(behind)) {
    if (id != ahead) world.crash(id);
  }
  world.heal();
  cluster.wait_for_leader();

  for (const NodeId id : cluster.servers()) {
    if (!world.is_up(id)) world.restart(id);
  }
  cluster.expect_progress();
}

GRADED_TEST(PreVote, AStaleLogStartsNoElection, 2,
            "a server whose log is behind starts no election, but one that can win does" +
                cite("4f.2")) {
  for (const std::size_t size : {3U, 5U, 7U}) {
    simulate({.options = limited, .runs = 8}, elect_among_outdated_logs, size);
  }
}

}  // namespace
}  // namespace octet::raft::grader
