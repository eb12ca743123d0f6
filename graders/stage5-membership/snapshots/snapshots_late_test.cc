#include <optional>
#include <vector>

#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

/// Snapshots that arrive late or twice.
namespace octet::raft::grader {
namespace {

/// Leaves a server behind, so that its leader sends it a snapshot. From then on, each message from
/// the leader to this server arrives once more, `later`.
void reconnect_with_duplicates(World& world, SnapshotCluster& cluster, NodeId leader, NodeId behind,
                               Duration later) {
  const std::vector<NodeId> others = cluster.others({behind});
  cluster.connect({others});
  for (int i = 0; i < 5; ++i) cluster.expect_progress(others);
  world.run_for(1s);
  for (const NodeId id : others) cluster.save(id, cluster.snapshot_of(id));
  world.duplicate([=](const Envelope& sent) { return sent.from == leader && sent.to == behind; },
                  later);
  cluster.connect_all();
}

GRADED_TEST(Snapshots, AnOldSnapshotChangesNothing, 1,
            "a duplicated snapshot that arrives after newer entries removes none of them (5c.7)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    SnapshotCluster cluster(world, {});
    const NodeId leader = cluster.wait_for_stable_leader();
    const NodeId behind = cluster.others({leader}).front();
    const NodeId other = cluster.others({leader}).back();
    reconnect_with_duplicates(world, cluster, leader, behind, 3s);
    cluster.expect_progress();
    cluster.connect({{leader, behind}});
    for (int i = 0; i < 3; ++i) cluster.expect_progress({leader, behind});
    world.run_for(5s);
    cluster.connect({{behind, other}});
    cluster.expect_progress({behind, other});
    cluster.reconnect_and_expect_progress();
  });
}

/// The replies of a follower are lost, so it gets a snapshot of entries that it has. `later`
/// commands follow the snapshot. After a restart, it does not know that they are committed.
void send_a_redundant_snapshot(World& world, int later, bool restarts) {
  SnapshotCluster cluster(world, {});
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId follower = cluster.others({leader}).front();
  world.cut_one_way(follower, leader);
  std::vector<SaveSnapshot> snapshots;
  for (int i = 0; i < 2 + later; ++i) {
    cluster.expect_progress(cluster.others({follower}));
    if (i < 2) snapshots.push_back(cluster.snapshot_of(leader));
  }
  world.run_for(500ms);
  const Index end = cluster.end_of_log(follower);
  const std::optional<NodeId> vote = cluster.view(follower).voted_for;
  for (const SaveSnapshot& snapshot : snapshots) cluster.save(leader, snapshot);
  for (int i = 0; i < 2; ++i) {
    world.run_for(250ms);
    if (restarts) world.crash(follower).restart(follower);
    EXPECT_GE(number(cluster.end_of_log(follower)), number(end))
        << name(follower) << " must keep the entries after a snapshot whose last entry it has, "
        << "on its disk, too; but its log has become shorter (5c.3, 5c.7)";
    EXPECT_TRUE(cluster.view(follower).voted_for == vote ||
                cluster.view(follower).term > cluster.view(leader).term)
        << name(follower) << " must keep its vote with the snapshot; it has lost it (5c.3)";
  }
  world.heal();
  cluster.expect_progress();
}

GRADED_TEST(Snapshots, AcknowledgedEntriesStay, 1,
            "a server that installs a snapshot keeps the entries after it that it has "
            "acknowledged (5c.7)") {
  for (const int later : {0, 2}) {
    for (const bool restarts : {false, true}) {
      simulate({.options = limited},
               [=](World& world) { send_a_redundant_snapshot(world, later, restarts); });
    }
  }
}

GRADED_TEST(Snapshots, AnOldLeadersSnapshot, 1,
            "a snapshot from a leader of an earlier term does not make the present leader a "
            "follower (5c.7)") {
  simulate({.options = limited, .runs = 3}, steered([](World& world) {
             SnapshotCluster cluster(world, {});
             const NodeId old = cluster.wait_for_stable_leader();
             const NodeId next = cluster.others({old}).front();
             const NodeId other = cluster.others({old}).back();
             reconnect_with_duplicates(world, cluster, old, next, 20s);
             cluster.expect_progress();
             world.crash(old);
             cluster.elect(next, {other});
             cluster.connect_all();
             const Term term = cluster.view(next).term;
             const auto is_deposed = [&] {
               return cluster.view(next).role != Role::leader || cluster.view(next).term != term;
             };
             EXPECT_FALSE(world.run_until(is_deposed, 25s))
                 << name(next) << " no longer leads in its term, although only messages of an "
                 << "earlier term have arrived";
             world.restart(old);
             cluster.expect_progress();
           }));
}

GRADED_TEST(Snapshots, RandomFaults, 1,
            "servers with snapshots agree despite crashes, partitions, message loss and "
            "duplicates (5c.1 to 5c.7)") {
  for (const std::size_t members : {3U, 5U}) {
    const sim::RandomFaults schedule{.nodes = servers_of_size(members),
                                     .end = 20s,
                                     .longest = 3s,
                                     .crashes = 6,
                                     .handler_crashes = 8,
                                     .pauses = 2,
                                     .cuts = 4,
                                     .partitions = 4,
                                     .slow_disks = 2};
    std::size_t committed = 0;
    std::size_t installed = 0;
    simulate({.options = unreliable, .faults = schedule, .runs = 10}, [&](World& world) {
      SnapshotCluster cluster(world, {.members = members,
                                      .snapshot_interval = 10,
                                      .snapshot_delay = 3,
                                      .state_bytes = 250,
                                      .max_bytes = 100});
      cluster.keep_proposing(40ms, 20s);
      world.run_for(21s);
      cluster.expect_progress();
      committed += cluster.committed().size();
      installed += cluster.installed();
    });
    EXPECT_GT(committed, 500U) << "too few commands were committed for this test to prove much";
    EXPECT_GT(installed, 50U) << "too few snapshots were installed for this test to prove much";
  }
}

}  // namespace
}  // namespace octet::raft::grader
