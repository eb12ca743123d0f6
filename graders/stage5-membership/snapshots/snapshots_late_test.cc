#include <optional>
#include <vector>

#include "graders/stage5-membership/snapshots/compaction.h"
#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

/// Tests for late and duplicate snapshots, and for random faults.
namespace octet::raft::grader {
namespace {

/// Drops a follower's replies so that the leader sends it a snapshot of entries that it already
/// has. `later` is the number of commands that the follower has beyond that snapshot. If the
/// follower `restarts`, it forgets that these entries are committed.
void send_a_redundant_snapshot(World& world, int later, bool restarts) {
  SnapshotCluster cluster(world, {});
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId follower = cluster.others({leader}).front();

  // 1. The follower stores new entries without the leader's knowledge.
  world.cut_one_way(follower, leader);
  std::vector<SaveSnapshot> snapshots;
  for (int i = 0; i < 2 + later; ++i) {
    cluster.expect_progress(cluster.others({follower}));
    if (i < 2) snapshots.push_back(cluster.snapshot_of(leader));
  }

  // 2. The leader compacts them. It takes two snapshots, since it may keep the last one's entries.
  world.run_for(500ms);
  const Index end = cluster.end_of_log(follower);
  const std::optional<NodeId> vote = cluster.view(follower).voted_for;
  for (const SaveSnapshot& snapshot : snapshots) cluster.save(leader, snapshot);

  // 3. The snapshot arrives, perhaps repeatedly, and must cost the follower nothing.
  for (int i = 0; i < 2; ++i) {
    world.run_for(250ms);
    if (restarts) {
      world.crash(follower);
      world.restart(follower);
    }
    EXPECT_GE(number(cluster.end_of_log(follower)), number(end))
        << name(follower)
        << " lost entries after receiving a snapshot; if its log has the snapshot's last entry, it "
           "must keep the later entries, in memory and on disk"
        << cite("5c.3", "5c.7");
    EXPECT_TRUE(cluster.view(follower).voted_for == vote ||
                cluster.view(follower).term > cluster.view(leader).term)
        << name(follower) << " lost its vote after receiving a snapshot" << cite("5c.3");
  }

  world.heal();
  cluster.expect_progress();
}

GRADED_TEST(Snapshots, AcknowledgedEntriesStay, 2,
            "a server that installs a snapshot keeps the later entries that it has acknowledged" +
                cite("5c.7")) {
  for (const int later : {0, 2}) {
    for (const bool restarts : {false, true}) {
      simulate({.options = limited}, send_a_redundant_snapshot, later, restarts);
    }
  }
  expect_compaction();
}

GRADED_TEST(Snapshots, FaultyLinks, 6,
            "busy servers agree and make progress while they save one snapshot after another, and "
            "chunks are delayed, duplicated or lost" +
                cite("5c.4", "5c.5", "5c.6", "5c.7")) {
  grading::expect_marks({"a snapshot arrives in several chunks",
                         "a follower has entries after the snapshot that it installs"});
  // On a slow network, a leader often saves a snapshot while an acknowledgement is in flight.
  const sim::WorldOptions slow = {.network = {.max_latency = 40ms},
                                  .max_events = limited.max_events};
  simulate({.options = slow, .runs = 1'000}, run_with_snapshots, Focus::faulty_links);
  expect_compaction();
}

GRADED_TEST(
    Snapshots, RandomFaults, 6,
    "servers with snapshots agree despite crashes, partitions, message loss and duplicates" +
        cite("5c.1", "5c.2", "5c.3", "5c.4", "5c.5", "5c.6", "5c.7")) {
  grading::expect_marks({"a snapshot arrives in several chunks"});
  simulate({.options = limited, .runs = 300}, run_with_snapshots, Focus::all_faults);
  expect_compaction();
}

}  // namespace
}  // namespace octet::raft::grader
