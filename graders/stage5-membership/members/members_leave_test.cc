#include <memory>
#include <set>
#include <string>
#include <vector>

#include "graders/stage5-membership/snapshots/snapshot_cluster.h"
#include "runtime/random.h"

/// Servers that are no longer members.
namespace octet::raft::trial {
namespace {

GRADED_TEST(Members, ARemovedServerDisturbsNobody, 1,
            "a server that does not know that it was removed deposes no leader (5d.5)") {
  simulate({.options = limited, .runs = 2}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 4});
    std::set<NodeId> members = cluster.members();
    const NodeId removed = cluster.others({cluster.wait_for_a_settled_leader()}).front();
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
    const NodeId leader = cluster.wait_for_a_working_leader();
    const std::vector<NodeId> rest = cluster.others({leader});
    cluster.propose(leader);  // this entry is committed first
    cluster.ask_for({rest.begin(), rest.end()}, leader);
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

/// The leader of two members removes itself and crashes, before the other one has heard of it. The
/// other one cannot win, because its log is shorter.
void remove_one_of_two(World& world, Duration alone) {
  SnapshotCluster cluster(world, {.members = 2});
  const NodeId leader = cluster.wait_for_a_working_leader();
  const NodeId other = cluster.others({leader}).front();
  cluster.connect({});
  cluster.ask_for({other}, leader);
  world.run_for(100ms);
  EXPECT_TRUE(cluster.changes().empty())
      << name(leader) << " has committed its own removal, but " << name(other)
      << ", the only member left, has no copy of it (5d.3)";
  const std::size_t leaders = cluster.figure3().leaders().size();
  world.crash(leader).restart(leader).run_for(alone);
  EXPECT_EQ(cluster.figure3().leaders().size(), leaders)
      << "a server was elected without the vote of another one; that of " << name(leader)
      << " does not count after its removal (5d.3)";
  cluster.connect_all();
  cluster.expect_progress({other});
}

GRADED_TEST(Members, TheRemovedOneMayHaveToLead, 1,
            "a server whose removal is not committed can still be elected, but not by its own vote "
            "(5d.3, 5d.5)") {
  for (const Duration alone : {0s, 2s}) {
    simulate({.options = limited, .runs = 3},
             [=](World& world) { remove_one_of_two(world, alone); });
  }
}

/// Every second, adds or removes a random server. Asks all servers, because only the leader
/// accepts.
void keep_changing(World& world, SnapshotCluster& cluster, Duration until) {
  const auto random = std::make_shared<Random>(world.seed(), "changes");
  for (Duration at = 1s; at < until; at += 1s) {
    world.at(at, [&cluster, random] {
      std::set<NodeId> members = cluster.members();
      const NodeId id = cluster.servers()[random->below(cluster.servers().size())];
      if (members.erase(id) == 0) members.insert(id);
      if (members.size() < 2) return;
      for (const NodeId server : cluster.servers()) cluster.ask_for(members, server);
    });
  }
}

GRADED_TEST(Members, WhateverIsBroken, 2,
            "servers agree while members come and go, despite crashes, partitions and message "
            "loss (5d.1 to 5d.6)") {
  const sim::Storm storm{.nodes = servers_of_size(6),
                         .end = 30s,
                         .longest = 3s,
                         .crashes = 6,
                         .torn_handlers = 6,
                         .pauses = 2,
                         .cuts = 4,
                         .partitions = 4};
  std::size_t committed = 0;
  std::size_t changes = 0;
  simulate({.options = rough, .storm = storm, .runs = 10}, [&](World& world) {
    SnapshotCluster cluster(
        world, {.members = 3, .spares = 3, .commands_for_a_snapshot = 20, .commands_late = 3});
    cluster.keep_proposing(40ms, 30s);
    keep_changing(world, cluster, 30s);
    world.run_for(31s);
    cluster.expect_progress();
    committed += cluster.figure3().committed().size();
    changes += cluster.changes().size();
  });
  EXPECT_GT(committed, 300U) << "too few commands were committed for this test to prove much";
  EXPECT_GT(changes, 30U) << "too few changes were committed for this test to prove much";
}

}  // namespace
}  // namespace octet::raft::trial
