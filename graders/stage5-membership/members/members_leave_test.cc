#include <set>
#include <vector>

#include "graders/harness/nemesis/swarm.h"
#include "graders/stage4-raft/workload_checks.h"
#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

/// Tests for removing servers, including the leader.
namespace octet::raft::grader {
namespace {

void reconnect_a_removed_server(World& world) {
  SnapshotCluster cluster(world, {.members = 4});
  std::set<NodeId> members = cluster.members();
  const NodeId removed = cluster.others({cluster.wait_for_stable_leader()}).front();
  cluster.expect_progress();

  const std::vector<NodeId> rest = cluster.others({removed});
  cluster.connect({rest});
  members.erase(removed);
  cluster.change_to(members, rest);

  cluster.connect_all();
  world.run_for(2s);
  const std::size_t before = cluster.figure3().leaders().size();
  for (int i = 0; i < 20; ++i) {
    cluster.expect_progress();
    world.run_for(1s);
  }
  EXPECT_LE(cluster.figure3().leaders().size(), before + 1)
      << name(removed) << " was removed while isolated; after reconnecting, it must "
      << "depose at most one leader in 20 fault-free seconds, but it deposed more" << cite("5d.5");

  members.insert(removed);
  cluster.change_to(members);
  cluster.expect_progress();
}

GRADED_TEST(Members, ARemovedServerDisturbsNobody, 2,
            "a server that is unaware of its removal does not keep deposing leaders" +
                cite("5d.5")) {
  const sim::WorldOptions slow = {.network = {.max_latency = 60ms}, .max_events = 100'000};
  simulate({.options = slow, .runs = 2}, reconnect_a_removed_server);
}

GRADED_TEST(Members, APartialPartitionBlocksNoElection, 1,
            "a leader without a majority of the current members steps down, so that its remaining "
            "followers can vote again" +
                cite("5d.7")) {
  for (const std::size_t members : {3U, 4U, 5U}) {
    simulate({.options = limited, .runs = 2}, [=](World& world) {
      SnapshotCluster cluster(world, {.members = members, .spares = 1});
      cluster.change_to({cluster.servers().begin(), cluster.servers().end()});
      elect_despite_a_partial_partition(world, cluster, cite("5d.7"));
    });
  }
}

GRADED_TEST(
    Members, ALearnerKeepsNoLeaderInOffice, 1,
    "replies from a server that is still catching up do not count toward the leader's majority" +
        cite("5d.7")) {
  simulate({.options = limited}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3, .spares = 1, .max_bytes = 100});
    const std::set<NodeId> all(cluster.servers().begin(), cluster.servers().end());
    const NodeId spare = cluster.servers().back();
    const NodeId leader = cluster.wait_for_stable_leader();
    cluster.propose_many(leader, 40, /*bytes=*/100);
    cluster.expect_progress();

    cluster.connect({{leader, spare}});
    world.delay(sent_to(spare), 50ms);
    cluster.request_change(all, leader);
    world.run_for(3 * cluster.election_timeout());

    EXPECT_NE(cluster.view(leader).role, Role::leader)
        << name(leader) << " still leads, although only the new " << name(spare)
        << " has replied to it for 3 election timeouts" << cite("5d.7");

    world.heal();
    cluster.change_to(all);
  });
}

GRADED_TEST(
    Members, TheLeaderLeaves, 2,
    "a leader can be removed, after which another server leads and the cluster no longer needs it" +
        cite("5d.5")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3});
    const NodeId leader = cluster.wait_for_committing_leader();
    const std::vector<NodeId> rest = cluster.others({leader});

    cluster.propose(leader);  // this entry is committed first
    cluster.request_change({rest.begin(), rest.end()}, leader);
    world.run_for(200ms);
    EXPECT_TRUE(cluster.view(leader).role == Role::leader || !cluster.changes().empty())
        << name(leader) << " must lead until its removal is committed; it stepped down before"
        << cite("5d.5");

    cluster.change_to({rest.begin(), rest.end()});
    cluster.expect_progress();
    world.run_for(2s);
    EXPECT_FALSE(cluster.view(leader).role == Role::leader)
        << name(leader) << " is still the leader, although it is no longer a member"
        << cite("5d.5");

    world.crash(leader);
    cluster.expect_progress();
  });
}

/// The leader appends its own removal and crashes before replicating the entry. With two members,
/// it must be reelected, because its peer's log is shorter. With four, we connect it to just one
/// voter, so it could win only by wrongly counting its own vote. We first remove the founding
/// member so that the leader isn't in `Config::servers`.
void remove_the_leader(World& world, std::size_t size, Duration isolation_time) {
  SnapshotCluster cluster(world, {.members = 1, .spares = size});
  const NodeId founder = cluster.servers().front();

  // 1. Add the spares one by one, and then retire the founder.
  std::set<NodeId> members = {founder};
  for (const NodeId id : cluster.spares()) {
    members.insert(id);
    cluster.change_to(members);
  }
  members.erase(founder);
  cluster.change_to(members);
  world.run_for(1s);
  world.crash(founder);

  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster.others({leader, founder});

  // 2. The isolated leader appends its own removal.
  cluster.connect({});
  cluster.request_change({rest.begin(), rest.end()}, leader);
  world.run_for(100ms);
  EXPECT_TRUE(cluster.members().contains(leader))
      << name(leader) << " has committed its own removal, but no other member has a copy of it"
      << cite("5d.3");

  // 3. It restarts and campaigns without reaching a majority of the others.
  const std::size_t leaders = cluster.figure3().leaders().size();
  if (size == 4) cluster.connect({{leader, rest.front()}});
  world.crash(leader);
  world.restart(leader);
  world.run_for(isolation_time);
  EXPECT_EQ(cluster.figure3().leaders().size(), leaders)
      << "a server was elected without a majority of the members; the vote of " << name(leader)
      << " does not count after its removal" << cite("5d.3");

  cluster.connect_all();
  if (size == 4) cluster.change_to({rest.begin(), rest.end()});
  cluster.expect_progress(rest);
}

GRADED_TEST(Members, ALeavingServerCanBeElected, 2,
            "a server whose removal is not yet committed can still be elected, but its own vote "
            "does not count" +
                cite("5d.3", "5d.5")) {
  for (const Duration isolation_time : {0s, 2s}) {
    simulate({.options = limited, .runs = 3},
             [=](World& world) { remove_the_leader(world, /*size=*/2, isolation_time); });
  }
  simulate({.options = limited},
           [](World& world) { remove_the_leader(world, /*size=*/4, /*isolation_time=*/5s); });
}

/// Isolates the leader after it starts adding or removing the server at position `changed`. All
/// replies to that entry are lost, and the server at position `missed` never receives it. Position
/// 0 is the leader, and with three members, position 3 is a new server.
void lose_the_leader(World& world, std::size_t size, std::size_t changed, std::size_t missed) {
  SnapshotCluster cluster(world, {.members = size, .spares = 4 - size});
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster.others({leader});

  std::set<NodeId> members = cluster.members();
  const NodeId server = changed == 0 ? leader : rest[changed - 1];
  if (members.erase(server) == 0) members.insert(server);

  cluster.begin_change(members, leader, leader);
  for (const NodeId id : rest) world.cut_one_way(id, leader);
  world.cut_one_way(leader, rest[missed - 1]);
  world.run_for(150ms);
  world.isolate(leader);

  const auto is_done = [&] { return cluster.members() == members; };
  constexpr int tries = 12;  // a new leader may have lost the change, or reject it at first
  for (int i = 0; i < tries && !world.run_until(is_done, 2s); ++i) {
    for (const NodeId id : cluster.leaders(rest)) cluster.request_change(members, id);
  }
  ASSERT_TRUE(is_done()) << "expected a change to " << names(members) << ", because only "
                         << name(leader) << " is isolated; it is not committed" << cite("5d.1");

  world.heal();
  world.run_for(1s);
  cluster.expect_progress();
}

GRADED_TEST(
    Members, FailoverDuringAChange, 1,
    "the remaining servers complete a change after their leader is isolated in the middle of it" +
        cite("5d.1", "5d.3")) {
  for (const std::size_t missed : {1U, 3U}) {
    simulate({.options = limited}, lose_the_leader, /*size*/ 3U, /*changed=*/3U, missed);
    for (const std::size_t changed : {0U, 3U})
      simulate({.options = limited}, lose_the_leader, /*size*/ 4U, changed, missed);
  }
}

/// Asks server `at` to add or remove one server, or sometimes two. If `at` is not a leader, we
/// usually send nothing.
void request_a_change(SnapshotCluster& cluster, NodeId at, Random& random) {
  std::set<NodeId> members = cluster.members();
  for (int left = one_of<int>(random, {1, 1, 1, 2}); left > 0; --left) {
    const NodeId id = one_of(random, cluster.servers());
    if (members.erase(id) == 0) members.insert(id);
  }
  // Never shrink to one member. A lone server can become leader before its term is on disk, so
  // after a crash that term could appear to have two leaders.
  if (members.size() < 2 || members == cluster.members()) return;
  if (cluster.view(at).role == Role::leader || grading::one_in(random, 10))
    cluster.request_change(members, at);
}

/// Proposes at every leader in `healthy`, since the membership can change in the meantime.
void expect_a_commit(World& world, SnapshotCluster& cluster, const std::vector<NodeId>& healthy) {
  constexpr int tries = 80;  // of two election timeouts each, or four times election_bound()
  for (int i = 0; i < tries; ++i) {
    std::vector<std::string> commands;
    for (const NodeId id : cluster.leaders(healthy)) commands.push_back(cluster.propose(id));
    world.run_for(2 * cluster.election_timeout());
    for (const std::string& command : commands) {
      if (cluster.is_committed(command)) return;
    }
  }
  grading::fail("expected a commit, because " + names({healthy.begin(), healthy.end()}) +
                " reach each other, and are a majority of the old and of the new members" +
                cite("5d.1"));
}

void run_with_changes(World& world, bool draws_workload) {
  grading::DrawnWorkload workload(world.seed(), {.age = 255, .burst = 15, .bytes = 127});
  Random random(world.seed(), "setup");
  Setup setup = random_setup(random);
  setup.spares = setup.members < 4 ? 1 + random.below(2) : 1;
  setup.snapshot_interval *= random.below(3);

  if (draws_workload) {
    setup.max_bytes += bytes_for_a_quick_catch_up(workload);
    setup.state_bytes = random.below(10 * setup.max_bytes);
    setup.snapshot_interval *= grading::log_uniform(random, 15);
  }

  SnapshotCluster cluster(world, setup, randomized(Config(), random));
  grading::Nemesis nemesis = nemesis_of(world, cluster);
  nemesis.workload.insert(nemesis.workload.begin(),
                          [&](NodeId at, Random& draws) { request_a_change(cluster, at, draws); });
  nemesis.turns = one_of<int>(random, {6, 15, 40});
  nemesis.leaders = [&] { return cluster.leaders(cluster.servers()); };
  nemesis.is_quorum = [&](const auto& servers) { return cluster.is_quorum(servers); };
  nemesis.expect_progress = [&](const auto& healthy) { expect_a_commit(world, cluster, healthy); };

  const auto draw = grading::one_in(random, 3) ? grading::draw_rotating_swarm : grading::draw_swarm;
  if (draws_workload) {
    run_with_drawn_commands(world, cluster, nemesis, workload);
  } else {
    run_nemesis(world, nemesis, draw(nemesis, random));
  }
  cluster.expect_progress();

  const std::size_t before = cluster.changes().size();
  constexpr int tries = 200;  // many random changes are skipped or rightly rejected
  for (int i = 0; i < tries && cluster.changes().size() == before; ++i) {
    request_a_change(cluster, cluster.wait_for_leader(), random);
    world.run_for(2 * cluster.election_timeout());
  }
  EXPECT_GT(cluster.changes().size(), before)
      << "no membership change could be committed after all faults had ended" << cite("5d.1");
}

GRADED_TEST(Members, RandomFaults, 4,
            "servers agree while members are added and removed, despite crashes, partitions and "
            "message loss" +
                cite("5d.1", "5d.2", "5d.3", "5d.4", "5d.5", "5d.6")) {
  grading::expect_marks(
      {"the members change", "a leader removes itself", "a snapshot arrives in several chunks"});
  simulate({.options = limited, .runs = 300}, run_with_changes, /*draws_workload*/ false);
  simulate({.runs = 30}, run_with_changes, /*draws_workload*/ true);
}

}  // namespace
}  // namespace octet::raft::grader
