#include <algorithm>
#include <set>
#include <variant>
#include <vector>

#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

/// Tests for membership changes that could create two disjoint majorities.
namespace octet::raft::grader {
namespace {

GRADED_TEST(Members, OnlyMembersCount, 2,
            "a copy on a server that is not yet a member does not count toward a majority" +
                cite("5d.3")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3, .spares = 1});
    std::set<NodeId> members = cluster.members();
    const NodeId spare = cluster.servers().back();
    const NodeId leader = cluster.wait_for_committing_leader();
    const std::vector<NodeId> others = cluster.others({leader, spare});

    cluster.connect({{leader, spare}, others});
    members.insert(spare);
    cluster.request_change(members, leader);
    cluster.propose(leader);
    cluster.expect_progress(others);
    world.run_for(1s);

    cluster.reconnect_and_expect_progress();
  });
}

/// Partitions the leader and two new servers from the other two members, and then tries to add both
/// new servers.
void add_two(World& world, bool at_once) {
  SnapshotCluster cluster(world, {.members = 3, .spares = 2});
  std::set<NodeId> members = cluster.members();
  const std::vector<NodeId> spares = cluster.spares();
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> others = cluster.others({leader, spares[0], spares[1]});

  cluster.connect({{leader, spares[0], spares[1]}, others});
  for (const NodeId id : spares) {
    members.insert(id);
    if (at_once && id == spares[0]) continue;
    cluster.begin_change(members, leader, leader);
  }

  cluster.propose(leader);
  cluster.expect_progress(others);
  world.run_for(1s);
  cluster.reconnect_and_expect_progress();
}

GRADED_TEST(
    Members, OneChangeAtATime, 2,
    "adding two servers, at once or in quick succession, never creates two disjoint majorities" +
        cite("5d.2")) {
  for (const bool at_once : {false, true}) {
    simulate({.options = limited, .runs = 3}, add_two, at_once);
  }
}

/// Partitions the leader and one peer, which would be a majority of the three new members, from a
/// majority of the old members. We then try to remove two of five members or replace one of three,
/// in either one or two steps.
void change_to_three(World& world, const Setup& setup, bool at_once) {
  SnapshotCluster cluster(world, setup);
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId peer = cluster.others({leader}).back();
  const std::vector<NodeId> others = cluster.others({leader, peer});

  cluster.connect({{leader, peer}, others});
  if (!at_once) cluster.begin_change({leader, peer, others[0], others[1]}, leader, peer);
  cluster.begin_change({leader, peer, others.front()}, leader, peer);

  cluster.propose(leader);
  cluster.expect_progress(others);
  world.run_for(1s);
  cluster.reconnect_and_expect_progress();
}

GRADED_TEST(Members, OneRemovalAtATime, 1,
            "removing two servers, or replacing one, never creates two disjoint majorities" +
                cite("5d.2")) {
  for (const bool at_once : {false, true}) {
    for (const auto& setup : {Setup{.members = 5}, Setup{.members = 3, .spares = 1}}) {
      simulate({.options = limited}, change_to_three, setup, at_once);
    }
  }
}

/// Requests two changes concurrently in a fully connected cluster. In `positions`, 0 is the leader,
/// 1 and 2 are the other members, and 3 to 5 are new servers.
void expect_two_answers(World& world, const std::vector<std::vector<std::size_t>>& positions) {
  SnapshotCluster cluster(world, {.members = 3, .spares = 3});
  const NodeId leader = cluster.wait_for_committing_leader();
  const Term term = cluster.view(leader).term;
  std::vector<NodeId> servers = cluster.others({leader});
  servers.insert(servers.begin(), leader);

  std::vector<std::set<NodeId>> changes;
  for (const std::vector<std::size_t>& change : positions) {
    changes.emplace_back();
    for (const std::size_t position : change) changes.back().insert(servers[position]);
    cluster.request_change(changes.back(), leader);
  }

  const auto is_answered = [&](const auto& change) { return cluster.is_answered(change); };
  world.run_until([&] { return std::ranges::all_of(changes, is_answered); },
                  2 * cluster.election_bound());
  world.run_for(1s);
  if (cluster.view(leader).term != term) return;  // a deposed leader doesn't have to respond

  grading::mark("a leader outlasts two changes");
  for (const std::set<NodeId>& change : changes) {
    EXPECT_TRUE(cluster.is_answered(change))
        << name(leader)
        << " must commit or reject each change, but it does neither for the change to "
        << names(change) << cite("5d.2");
  }

  const std::size_t committed = cluster.changes().size();
  for (const NodeId id : {servers[0], servers[1], servers[2]}) {
    if (!changes[0].contains(id) || !changes[1].contains(id)) continue;
    const std::vector<AnyOutput> outputs = world.outputs<AnyOutput>(id);
    const auto reports = std::ranges::count_if(outputs, [](const AnyOutput& output) {
      return std::holds_alternative<MembersChanged>(output);
    });
    EXPECT_GE(static_cast<std::size_t>(reports), committed)
        << name(id) << " must report each committed change with MembersChanged" << cite("5d.1");
  }
  cluster.expect_progress();
}

GRADED_TEST(Members, EveryChangeIsAnswered, 1,
            "a leader commits or rejects each of two concurrent changes, and the members report "
            "those that commit" +
                cite("5d.1", "5d.2")) {
  grading::expect_marks({"a leader outlasts two changes"});
  using Positions = std::vector<std::size_t>;
  for (const Positions& first :
       {Positions{0, 1, 2, 3}, Positions{0, 1}, Positions{0, 3}, Positions{0, 3, 4, 5}}) {
    for (const Positions& second : {Positions{0, 1, 2, 4}, Positions{0, 2}}) {
      simulate({.options = limited},
               [&](World& world) { expect_two_answers(world, {first, second}); });
    }
  }
}

/// Reproduces the bug that Ongaro reported in 2015, in which a new leader changes the membership
/// before committing an entry of its own term.
void change_before_a_commit(World& world) {
  SnapshotCluster cluster(world, {.members = 4, .spares = 1});
  const NodeId one = cluster.wait_for_committing_leader();
  const NodeId five = cluster.servers().back();
  const std::vector<NodeId> others = cluster.others({one, five});
  const NodeId two = others[0];
  const NodeId three = others[1];
  const NodeId four = others[2];

  // 1. `one` adds `five`, but no other server receives the change.
  cluster.connect({{one, five}});
  cluster.begin_change({one, two, three, four, five}, one, five);

  // 2. `two` wins a later term and is told to remove `one`. If it complies immediately, `two` and
  //    `three` can commit as a majority of three.
  cluster.elect(two, {three, four});
  cluster.connect({{two, three}});
  world.pause(four);
  cluster.request_change({two, three, four}, two);
  world.run_for(1s);
  cluster.propose(two);
  world.run_for(1s);

  // 3. `one` is reelected by three of five, a majority that lacks any such commits.
  cluster.elect(one, {four, five});
  cluster.connect({{one, four, five}});
  // We can't require a commit here, since these servers are a majority of the five new members but
  // not of the four committed ones.
  cluster.propose(one);
  world.run_for(1s);
  cluster.reconnect_and_expect_progress();
}

GRADED_TEST(Members, ChangesBetweenFailovers, 4,
            "committed entries survive when successive leaders each begin a change" +
                cite("5d.4")) {
  simulate({.options = limited, .runs = 4}, steered(change_before_a_commit));
}

GRADED_TEST(Members, NoChangeWithoutACommit, 1,
            "a new leader that reaches only half of the members cannot remove one of the others" +
                cite("5d.4")) {
  simulate({.options = limited}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 4});
    const NodeId old = cluster.wait_for_committing_leader();
    const std::vector<NodeId> rest = cluster.others({old});

    world.crash(old);
    const NodeId leader = cluster.wait_for_leader(rest);
    cluster.connect({{leader, cluster.others({old, leader}).front()}});

    cluster.request_change({rest.begin(), rest.end()}, leader);
    EXPECT_FALSE(world.run_until([&] { return !cluster.changes().empty(); }, 2s))
        << name(leader)
        << " must first commit an entry of its term on 3 of the 4 members, but it changes the "
           "membership with only 2"
        << cite("5d.4");

    cluster.connect_all();
    cluster.change_to({rest.begin(), rest.end()}, rest);
  });
}

/// A former leader returns with a conflicting entry, and its replies stall during the repair.
GRADED_TEST(Members, RepliesFromAnEarlierAttempt, 1,
            "a server is added even if its replies to an abandoned attempt arrive late" +
                cite("5d.1")) {
  const sim::NetworkOptions steady = {.min_latency = 5ms, .max_latency = 5ms};
  simulate({.options = {.network = steady, .max_events = limited.max_events}}, [](World& world) {
    SnapshotCluster cluster(world, {.max_bytes = 1});
    const std::set<NodeId> all = cluster.members();
    const NodeId old = cluster.wait_for_committing_leader();
    const std::vector<NodeId> rest = cluster.others({old});
    for (int i = 0; i < 12; ++i) cluster.expect_progress();

    // 1. The leader appends an entry that it can't commit, crashes, and is removed.
    world.isolate(old);
    cluster.propose(old);
    world.run_for(cluster.heartbeats(2));
    world.crash(old);
    world.heal();
    cluster.change_to({rest.begin(), rest.end()}, rest);

    // 2. We add it back, but its replies take so long that the new leader may give up. If so, the
    // second attempt begins just before they arrive.
    const NodeId leader = cluster.wait_for_stable_leader();
    world.restart(old);
    cluster.request_change(all, leader);
    world.run_for(50ms);
    world.delay(sent_by(old), 700ms);
    world.run_for(690ms);
    if (cluster.members() != all) cluster.request_change(all, leader);

    world.run_for(200ms);
    world.heal();
    cluster.change_to(all);
  });
}

}  // namespace
}  // namespace octet::raft::grader
