#include <cstdint>
#include <set>
#include <string>

#include "graders/stage5-membership/members/server_sets.h"
#include "graders/stage5-membership/snapshots/snapshot_cluster.h"
#include "runtime/describe.h"

/// Tests for new servers that are slow to catch up with the log, or never do.
namespace octet::raft::grader {
namespace {

/// Proposes `count` commands at about ten per second, requiring each to commit within 10
/// heartbeats.
void expect_quick_commits(World& world, SnapshotCluster& cluster, NodeId leader, int count,
                          const Description& why, std::size_t bytes = 0) {
  for (int i = 0; i < count; ++i) {
    const std::string command = cluster.propose(leader, bytes);
    EXPECT_TRUE(
        world.run_until([&] { return cluster.is_committed(command); }, cluster.heartbeats(10)))
        << in_quotes(command)
        << " is not committed within 10 heartbeats, although two of three members "
        << "are connected; " << why << cite("5d.6");
    world.run_for(100ms);
  }
}

/// Requires the leader of `term` to resolve the pending addition of the last server, which is now
/// healthy, and then completes the change.
void expect_eventually_added(World& world, SnapshotCluster& cluster, NodeId leader, Term term) {
  const std::set<NodeId> all = members_and_spares(cluster);
  const auto is_over = [&] {
    return cluster.is_answered(all) || cluster.view(leader).term != term;
  };
  EXPECT_TRUE(world.run_until(is_over, 2 * cluster.election_bound()))
      << name(leader) << " must commit or reject the change, because "
      << name(cluster.servers().back()) << " is responding by now; it does neither" << cite("5d.2");
  cluster.change_to(all);
  cluster.expect_progress();
}

GRADED_TEST(Members, ANewServerBlocksNothing, 2,
            "commits do not wait for a new server that is down or lacks most of the log" +
                cite("5d.6")) {
  for (const bool is_dead : {true, false}) {
    simulate({.options = limited, .runs = 2}, [=](World& world) {
      SnapshotCluster cluster(world, {.members = 3, .spares = 1, .max_bytes = 100});
      std::set<NodeId> members = cluster.members();
      const NodeId leader = cluster.wait_for_stable_leader();
      const NodeId down = cluster.others({leader}).front();
      const NodeId spare = cluster.servers().back();

      for (int i = 0; i < 10; ++i) {
        cluster.propose_many(leader, 30, /*bytes=*/100);
        world.run_for(300ms);
      }
      cluster.expect_progress();

      world.crash(down);
      if (is_dead) world.crash(spare);
      members.insert(spare);
      const Term term = cluster.view(leader).term;
      cluster.request_change(members, leader);

      expect_quick_commits(world, cluster, leader, /*count=*/30,
                           describe("{} is to be added, and {}", name(spare),
                                    is_dead ? "is down" : "has an empty log"));

      world.restart(down);
      world.restart(spare);
      expect_eventually_added(world, cluster, leader, term);
    });
  }
}

/// Copying the initial log takes about three seconds, during which the log grows by more than half.
GRADED_TEST(
    Members, ASlowServerCatchesUp, 1,
    "a slow new server is added once it has caught up with a growing log, and delays no commits" +
        cite("5d.2", "5d.6")) {
  simulate({.options = limited}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3, .spares = 1, .max_bytes = 100});
    const NodeId leader = cluster.wait_for_stable_leader();
    const NodeId spare = cluster.servers().back();
    cluster.propose_many(leader, 100, /*bytes=*/100);
    cluster.expect_progress();

    world.crash(cluster.others({leader}).front());
    world.delay([=](const Envelope& sent) { return sent.to == spare; }, 20ms);
    for (int i = 0; i < 60; ++i) {
      world.at(world.now() + i * 100ms, [&cluster, leader] { cluster.propose(leader, 100); });
    }

    cluster.request_change(members_and_spares(cluster), leader);
    expect_quick_commits(world, cluster, leader, /*count=*/60,
                         name(spare) + " is to be added, and is slow");
    EXPECT_TRUE(world.run_until([&] { return cluster.spares().empty(); }, cluster.election_bound()))
        << name(leader) << " must add " << name(spare) << ", which has caught up; it has not"
        << cite("5d.2");
  });
}

/// Each new server lags for seven election timeouts, which is too short to use up the leader's ten
/// catch-up rounds. We raise the server's delay in two steps so that it is never silent for a whole
/// timeout.
GRADED_TEST(
    Members, EachLearnerGetsTenRounds, 1,
    "a leader adds one server after another, even if each needs several rounds to catch up" +
        cite("5d.2")) {
  simulate({.options = limited}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3, .spares = 3});
    const NodeId leader = cluster.wait_for_committing_leader();
    std::set<NodeId> members = cluster.members();
    for (const NodeId spare : cluster.spares()) {
      members.insert(spare);
      cluster.request_change(members, leader);

      // 42 steps of 50 ms make seven election timeouts.
      for (int i = 0; i < 42; ++i) {
        cluster.propose(leader);
        world.delay(sent_by(spare), i < 2 ? 200ms : 400ms);
        world.run_for(50ms);
        world.heal();
      }
      ASSERT_TRUE(
          world.run_until([&] { return cluster.members() == members; }, cluster.election_bound()))
          << name(leader) << " must add " << name(spare)
          << ", which needs fewer than ten rounds to catch up; it has not" << cite("5d.2");
    }
  });
}

/// The new server's replies take 1.75 election timeouts, so the leader is allowed to give up but
/// has to report the rejection.
GRADED_TEST(
    Members, ADistantServerIsAddedOrRejected, 1,
    "a leader eventually commits or rejects the addition of a server whose replies are very late" +
        cite("5d.2")) {
  simulate({.options = limited}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3, .spares = 1});
    const NodeId leader = cluster.wait_for_stable_leader();
    const NodeId spare = cluster.servers().back();
    cluster.expect_progress();
    const Term term = cluster.view(leader).term;

    world.delay([=](const Envelope& sent) { return sent.from == spare; },
                7 * cluster.election_timeout() / 4);
    cluster.request_change(members_and_spares(cluster), leader);
    for (int i = 0; i < 150; ++i) {
      cluster.propose(leader);
      world.run_for(cluster.election_timeout() / 3);
    }

    world.heal();
    expect_eventually_added(world, cluster, leader, term);
  });
}

/// The log grows by one entry in the time it takes to send the new server one entry, so that server
/// can't catch up unless the leader pipelines requests.
GRADED_TEST(Members, ALaggingServerIsNotAdded, 1,
            "commits do not wait for a new server that never catches up" + cite("5d.6")) {
  simulate({.options = limited}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3, .spares = 1, .max_bytes = 100});
    const NodeId leader = cluster.wait_for_stable_leader();
    const NodeId spare = cluster.servers().back();
    cluster.propose_many(leader, 40, /*bytes=*/100);
    cluster.expect_progress();

    world.crash(cluster.others({leader}).front());
    world.delay([=](const Envelope& sent) { return sent.to == spare; }, 100ms);
    cluster.request_change(members_and_spares(cluster), leader);

    constexpr std::uint64_t far = 20;  // entries, or half of the server's initial lag
    const auto is_far_behind = [&] {
      return cluster.status(spare).last_index + far < cluster.status(leader).last_index;
    };
    for (int i = 0; i < 600 && is_far_behind(); ++i) {
      expect_quick_commits(world, cluster, leader, /*count=*/1,
                           name(spare) + " is to be added, and stays far behind", /*bytes=*/100);
    }
  });
}

}  // namespace
}  // namespace octet::raft::grader
