// Part 5d: changing the membership of a running Raft cluster (§6; dissertation, chapter 4). This
// file adds and removes servers, members_catch_up_test.cc adds slow ones, members_guards_test.cc
// tries to create disjoint majorities, and members_leave_test.cc focuses on removed servers. All
// tests use ../snapshots/snapshot_cluster.h.

#include <cstdint>
#include <set>
#include <vector>

#include "graders/stage5-membership/members/server_sets.h"
#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

namespace octet::raft::grader {
namespace {

GRADED_TEST(
    Members, TheClusterGrowsAndShrinks, 3,
    "a cluster grows from one member to five and shrinks again, making progress throughout" +
        cite("5d.1")) {
  simulate({.options = limited, .runs = 2}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 1, .spares = 4, .snapshot_interval = 10});
    std::set<NodeId> members = cluster.members();
    for (const NodeId id : cluster.spares()) {
      const Term term = cluster.view(cluster.wait_for_stable_leader()).term;
      for (int i = 0; i < 5; ++i) cluster.expect_progress();
      world.run_for(1s);
      EXPECT_TRUE(cluster.view(id).term <= term)
          << name(id) << " must not start elections before it is added" << cite("5d.1");

      members.insert(id);
      cluster.change_to(members);
      cluster.expect_progress();
    }

    while (members.size() > 1) {
      members.erase(members.begin());
      cluster.change_to(members);
      cluster.expect_progress();
    }

    cluster.request_change({}, cluster.wait_for_committing_leader());
    world.run_for(1s);
    EXPECT_TRUE(cluster.is_answered({}) && cluster.members() == members)
        << "the leader must reject the removal of the last member, but "
        << (cluster.members() == members ? "it has not responded" : "the members have changed")
        << cite("5d.2");
  });
}

/// Although the new server keeps responding, 40 chunks with a 20 ms delay can take several election
/// timeouts.
GRADED_TEST(Members, ANewServerNeedsALongSnapshot, 1,
            "a new server is added even if its snapshot takes several election timeouts to arrive" +
                cite("5d.1")) {
  simulate({.options = limited, .runs = 2}, [](World& world) {
    SnapshotCluster cluster(
        world, {.spares = 1, .snapshot_interval = 1, .state_bytes = 4'000, .max_bytes = 100});
    const NodeId leader = cluster.wait_for_committing_leader();
    for (int i = 0; i < 3; ++i) cluster.expect_progress();
    const NodeId spare = cluster.servers().back();

    world.run_for(1s);
    world.delay([=](const Envelope& sent) { return sent.to == spare; }, 20ms);
    cluster.request_change(members_and_spares(cluster), leader);
    EXPECT_TRUE(world.run_until([&] { return cluster.spares().empty(); }, cluster.election_bound()))
        << name(leader) << " must add " << name(spare) << ", because all servers are connected; "
        << "it has not, although the snapshot has only 40 chunks" << cite("5d.1");
  });
}

/// Isolates a new server that has received part of the log, and later restarts it. With two
/// `initial_members`, that part includes the change that added the third member.
void abandon_a_new_server(World& world, std::size_t initial_members) {
  SnapshotCluster cluster(
      world, {.members = initial_members, .spares = 4 - initial_members, .max_bytes = 100});
  cluster.change_to(first_servers(cluster, 3));
  const NodeId spare = cluster.servers().back();
  const NodeId leader = cluster.wait_for_committing_leader();
  const Index part = cluster.end_of_log(leader);

  cluster.propose_many(leader, 20, /*bytes=*/100);
  cluster.expect_progress();

  cluster.request_change(members_and_spares(cluster), leader);
  world.run_until([&] { return cluster.end_of_log(spare) > part; }, cluster.election_bound());
  world.isolate(spare);

  const Term term = cluster.view(spare).term;
  for (const char* const when : {"while it catches up", "after a restart"}) {
    world.run_for(1s);
    ASSERT_TRUE(cluster.view(spare).term == term)
        << name(spare) << " must start no election, because it was never a member; it starts one "
        << when << cite("5d.1", "5d.5");
    world.crash(spare);
    world.restart(spare);
  }
}

GRADED_TEST(Members, ANewServerStartsNoElection, 1,
            "a server that has part of the log but was never added starts no election" +
                cite("5d.1", "5d.5")) {
  for (const std::size_t initial_members : {3U, 2U}) {
    simulate({.options = limited}, abandon_a_new_server, initial_members);
  }
}

/// Adds all spare servers while one member is isolated, and returns that unaware member.
NodeId grow_without_one(World& world, SnapshotCluster& cluster) {
  std::set<NodeId> members = cluster.members();
  const NodeId unaware = cluster.others({cluster.wait_for_stable_leader()}).front();
  const std::vector<NodeId> aware = cluster.others({unaware});
  cluster.expect_progress();
  cluster.connect({aware});
  for (const NodeId id : cluster.spares()) {
    members.insert(id);
    cluster.change_to(members, aware);
  }
  cluster.expect_progress(aware);
  world.run_for(1s);
  return unaware;
}

/// Grows the cluster to five without one member learning of the last two additions, and then
/// restarts the other four.
void restart_with_five(World& world, bool with_snapshots) {
  SnapshotCluster cluster(world, {.members = 2, .spares = 3});
  cluster.change_to(first_servers(cluster, 3));
  const NodeId unaware = grow_without_one(world, cluster);
  const std::vector<NodeId> aware = cluster.others({unaware});
  for (const NodeId id : aware) {
    if (with_snapshots) cluster.save(id, cluster.snapshot_of(id));
  }
  world.run_for(1s);
  for (const NodeId id : aware) {
    world.crash(id);
    world.restart(id);
  }

  const std::vector<NodeId> majority(aware.begin() + 1, aware.end());
  const std::vector<NodeId> minority = {aware.front(), unaware};
  for (int i = 0; i < 2; ++i) {  // in round two, every server knows the full membership
    cluster.connect({majority, minority});
    cluster.expect_progress(majority);
    world.crash(aware.front());
    world.restart(aware.front());
    world.run_for(3s);  // the minority starts elections
    for (const NodeId id : minority) cluster.propose(id);
    world.run_for(1s);
    cluster.reconnect_and_expect_progress();
  }
}

GRADED_TEST(Members, ARestartKnowsTheMembers, 2,
            "after a restart, servers recover the membership from their log or their snapshot" +
                cite("5d.3")) {
  for (const bool with_snapshots : {false, true}) {
    simulate({.options = limited, .runs = 3}, restart_with_five, with_snapshots);
  }
}

/// We connect just three of five members: two new servers and an old one that is unaware of them
/// and can't win with its shorter log.
GRADED_TEST(Members, AnUnknownCandidateMayWin, 2,
            "a server votes for, and follows, a candidate that it does not know to be a member" +
                cite("5d.3")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3, .spares = 2});
    std::vector<NodeId> three = cluster.spares();
    const NodeId unaware = grow_without_one(world, cluster);
    world.skew_clock(unaware, half_speed);  // slow clock, so a new server campaigns first
    three.push_back(unaware);
    cluster.connect({three});
    cluster.expect_progress(three);
    cluster.reconnect_and_expect_progress();
  });
}

enum class Compacts : std::uint8_t { nobody, old_leader, next_leader };

/// Makes the next leader overwrite an uncommitted addition, using either entries or a snapshot that
/// stops short of the change. With two `initial_members`, the membership to revert to comes from an
/// earlier change rather than the configuration.
void roll_back_a_change(World& world, std::size_t initial_members, Compacts compacts) {
  SnapshotCluster cluster(world, {.members = initial_members, .spares = 4 - initial_members});
  const std::set<NodeId> members = first_servers(cluster, 3);
  cluster.change_to(members);
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId spare = cluster.servers().back();
  const std::vector<NodeId> others = cluster.others({leader, spare});

  // 1. The leader adds a fourth server while partitioned from the other members.
  cluster.connect({{leader, spare}});
  if (initial_members == 2) cluster.propose(leader);  // truncation starts before the change
  if (compacts == Compacts::next_leader) cluster.propose_many(leader, 30);
  cluster.begin_change(members_and_spares(cluster), leader, leader);
  if (compacts == Compacts::old_leader) cluster.save(leader, cluster.snapshot_of(leader));

  // 2. A new leader overwrites that entry.
  cluster.connect({others});
  cluster.expect_progress(others);
  if (compacts == Compacts::next_leader) isolate_and_compact(world, cluster, leader);
  cluster.connect({{members.begin(), members.end()}});
  cluster.expect_progress();

  // 3. The old leader commits an entry that others[1] lacks, so it alone can win the final
  //    election, which requires having reverted to three members.
  cluster.connect({{leader, others[0]}});
  cluster.expect_progress({leader, others[0]});
  cluster.connect({{leader, others[1]}});
  cluster.expect_progress({leader, others[1]});
  cluster.reconnect_and_expect_progress();
}

GRADED_TEST(
    Members, ATruncatedChangeIsRolledBack, 2,
    "a server that truncates a membership change from its log reverts to the previous members" +
        cite("5d.3")) {
  for (const Compacts compacts : {Compacts::nobody, Compacts::old_leader, Compacts::next_leader}) {
    for (const std::size_t initial_members : {3U, 2U}) {
      simulate({.options = limited, .runs = 2}, roll_back_a_change, initial_members, compacts);
    }
  }
}

/// Sends a follower a snapshot that precedes an uncommitted change, but not the change itself.
GRADED_TEST(Members, ASnapshotEndsBeforeAChange, 1,
            "a snapshot carries the members as of its last index, not those of a later change" +
                cite("5d.3")) {
  grading::expect_marks({"a snapshot ends before a change"});
  simulate({.options = limited, .runs = 6}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3, .spares = 1});
    const NodeId behind = cluster.others({cluster.wait_for_stable_leader()}).front();
    const std::vector<NodeId> spares = cluster.spares();
    const std::vector<NodeId> ahead = cluster.others({behind, spares[0]});

    world.crash(behind);
    isolate_and_compact(world, cluster, behind);
    const NodeId leader = cluster.wait_for_leader(ahead);
    const NodeId other = without(ahead, {leader}).front();

    cluster.connect({{leader, spares[0]}});
    cluster.begin_change(members_and_spares(cluster), leader, leader);
    cluster.connect({{leader, behind}});
    world.restart(behind);
    world.run_until([&] { return cluster.view(behind).first > Index{1}; }, 1s);

    // The follower also received the change, so this run can't test anything.
    if (cluster.end_of_log(behind) > cluster.end_of_log(other)) return;
    grading::mark("a snapshot ends before a change");
    for (const NodeId voter : {other, leader}) {  // the second time, only `behind` can win
      cluster.connect({{behind, voter}});
      cluster.expect_progress({behind, voter});
    }
  });
}

}  // namespace
}  // namespace octet::raft::grader
