#include <memory>
#include <set>
#include <vector>

#include "graders/stage5-membership/snapshots/snapshot_cluster.h"
#include "runtime/random.h"

/// Servers that are no longer members.
namespace octet::raft::grader {
namespace {

GRADED_TEST(Members, ARemovedServerDisturbsNobody, 1,
            "a server that does not know that it was removed deposes no leader (5d.5)") {
  simulate({.options = {.network = {.max_latency = 60ms}, .max_events = 100'000}, .runs = 2},
           [](World& world) {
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
                 << "leaders in 20 seconds without faults; " << name(removed)
                 << " was removed while it was isolated, and is back";
             members.insert(removed);
             cluster.change_to(members);
             cluster.expect_progress();
           });
}

GRADED_TEST(Members, TheLeaderLeaves, 1,
            "a leader can be removed; then another one leads, and the removed one is not needed "
            "(5d.5)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 3});
    const NodeId leader = cluster.wait_for_committing_leader();
    const std::vector<NodeId> rest = cluster.others({leader});
    cluster.propose(leader);  // this entry is committed first
    cluster.request_change({rest.begin(), rest.end()}, leader);
    world.run_for(200ms);
    EXPECT_TRUE(cluster.view(leader).role == Role::leader || !cluster.changes().empty())
        << name(leader) << " must lead until its removal is committed; it stepped down before";
    cluster.change_to({rest.begin(), rest.end()});
    cluster.expect_progress();
    world.run_for(2s);
    EXPECT_FALSE(cluster.view(leader).role == Role::leader)
        << name(leader) << " still leads, although it is no member";
    world.crash(leader);
    cluster.expect_progress();
  });
}

/// The leader removes itself and crashes, before another member has heard of it. Then it reaches
/// just too few of the others. The only other one of two members cannot win, because its log is
/// shorter. The first member has left, so the leader is not one of `Config::servers`.
void remove_the_leader(World& world, std::size_t size, Duration isolation_time) {
  SnapshotCluster cluster(world, {.members = 1, .spares = size});
  const std::vector<NodeId>& all = cluster.servers();
  for (auto last = all.begin() + 1; last != all.end(); ++last)
    cluster.change_to({all.begin(), last + 1});
  cluster.change_to({all.begin() + 1, all.end()});
  world.run_for(1s).crash(all.front());
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster.others({leader, all.front()});
  cluster.connect({});
  cluster.request_change({rest.begin(), rest.end()}, leader);
  world.run_for(100ms);
  EXPECT_TRUE(cluster.members().contains(leader))
      << name(leader)
      << " has committed its own removal, but no other member has a copy of it (5d.3)";
  const std::size_t leaders = cluster.figure3().leaders().size();
  if (size == 4) cluster.connect({{leader, rest.front()}});
  world.crash(leader).restart(leader).run_for(isolation_time);
  EXPECT_EQ(cluster.figure3().leaders().size(), leaders)
      << "a server was elected without a majority of the members; the vote of " << name(leader)
      << " does not count after its removal (5d.3)";
  cluster.connect_all();
  if (size == 4) cluster.change_to({rest.begin(), rest.end()});
  cluster.expect_progress(rest);
}

GRADED_TEST(Members, ALeavingServerCanBeElected, 1,
            "a server whose removal is not committed can still be elected, but not by its own vote "
            "(5d.3, 5d.5)") {
  for (const Duration isolation_time : {0s, 2s}) {
    simulate({.options = limited, .runs = 3},
             [=](World& world) { remove_the_leader(world, 2, isolation_time); });
  }
  simulate({.options = limited}, [](World& world) { remove_the_leader(world, 4, 5s); });
}

/// The leader adds or removes the server at position `changed`, and then it is isolated. It hears
/// no reply to this entry, and the server at position `missed` does not get it. Position 0 is the
/// leader, and with three members, position 3 is a new server.
void lose_the_leader(World& world, std::size_t size, std::size_t changed, std::size_t missed) {
  SnapshotCluster cluster(world, {.members = size, .spares = 4 - size});
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster.others({leader});
  std::set<NodeId> members = cluster.members();
  const NodeId server = changed == 0 ? leader : rest[changed - 1];
  if (members.erase(server) == 0) members.insert(server);
  cluster.begin_change(members, leader, leader);
  for (const NodeId id : rest) world.cut_one_way(id, leader);
  world.cut_one_way(leader, rest[missed - 1]).run_for(150ms).isolate(leader);
  const auto is_done = [&] { return cluster.members() == members; };
  for (int i = 0; i < 12 && !world.run_until(is_done, 2s); ++i) {
    for (const NodeId id : cluster.leaders(rest)) cluster.request_change(members, id);
  }
  ASSERT_TRUE(is_done()) << "expected a change to " << names(members) << ", because only "
                         << name(leader) << " is isolated; it is not committed (5d.1)";
  world.heal().run_for(1s);
  cluster.expect_progress();
}

/// Every second, adds or removes a random server. Asks all servers, because only the leader
/// accepts.
void schedule_changes(World& world, SnapshotCluster& cluster, Duration until) {
  const auto random = std::make_shared<Random>(world.seed(), "changes");
  for (Duration at = 1s; at < until; at += 1s) {
    world.at(at, [&cluster, random] {
      std::set<NodeId> members = cluster.members();
      const NodeId id = cluster.servers()[random->below(cluster.servers().size())];
      if (members.erase(id) == 0) members.insert(id);
      if (members.size() < 2) return;
      for (const NodeId server : cluster.servers()) cluster.request_change(members, server);
    });
  }
}

GRADED_TEST(Members, RandomFaults, 2,
            "servers agree while members come and go, despite crashes, partitions and message "
            "loss (5d.1 to 5d.6)") {
  for (const std::size_t missed : {1U, 3U}) {
    simulate({.options = limited}, [=](World& world) { lose_the_leader(world, 3, 3, missed); });
    for (const std::size_t changed : {0U, 3U}) {
      simulate({.options = limited},
               [=](World& world) { lose_the_leader(world, 4, changed, missed); });
    }
  }
  const sim::RandomFaults schedule{.nodes = servers_of_size(6),
                                   .end = 30s,
                                   .longest = 3s,
                                   .crashes = 6,
                                   .handler_crashes = 6,
                                   .pauses = 2,
                                   .cuts = 4,
                                   .partitions = 4};
  std::size_t committed = 0;
  std::size_t changes = 0;
  simulate({.options = unreliable, .faults = schedule, .runs = 10}, [&](World& world) {
    SnapshotCluster cluster(
        world, {.members = 3, .spares = 3, .snapshot_interval = 20, .snapshot_delay = 3});
    cluster.keep_proposing(40ms, 30s);
    schedule_changes(world, cluster, 30s);
    world.run_for(31s);
    cluster.expect_progress();
    committed += cluster.committed().size();
    changes += cluster.changes().size();
  });
  EXPECT_GT(committed, 300U) << "too few commands were committed for this test to prove much";
  EXPECT_GT(changes, 30U) << "too few changes were committed for this test to prove much";
}

}  // namespace
}  // namespace octet::raft::grader
