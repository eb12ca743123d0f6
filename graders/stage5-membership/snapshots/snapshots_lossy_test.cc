#include <cstdint>
#include <memory>

#include "graders/stage5-membership/snapshots/compaction.h"
#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

/// Tests for catching up despite lost, duplicated and reordered messages.
namespace octet::raft::grader {
namespace {

// If every duplicated reply triggered another request, the traffic would keep doubling.
const sim::NetworkOptions duplicating = {
    .min_latency = 5ms, .max_latency = 5ms, .duplication = 100_percent};

GRADED_TEST(Snapshots, ChunksOutOfOrder, 2,
            "a snapshot arrives intact even though its chunks are lost, duplicated and reordered, "
            "and the receiver restarts midway" +
                cite("5c.6", "4b.7")) {
  const sim::NetworkOptions jittery = {
      .max_latency = 60ms, .loss = 10_percent, .duplication = 50_percent};
  for (const sim::NetworkOptions& network : {jittery, duplicating}) {
    simulate({.options = {.network = network, .max_events = 100'000}, .runs = 3}, [](World& world) {
      SnapshotCluster cluster(world, chunked_setup);
      const NodeId behind = cluster.others({cluster.wait_for_stable_leader()}).front();
      isolate_and_compact(world, cluster, behind);

      cluster.connect_all();
      world.run_for(1500ms);
      world.crash(behind);
      world.restart(behind);
      expect_to_catch_up(world, cluster, behind);
      cluster.expect_progress();
    });
  }
  expect_compaction();
}

/// Every command fills max_bytes, so catching up takes 60 requests.
GRADED_TEST(
    Snapshots, DuplicatedRepliesCauseNoFlood, 1,
    "a server catches up on log entries with bounded traffic even if every message is duplicated" +
        cite("4b.7")) {
  simulate({.options = {.network = duplicating, .max_events = 100'000}}, [](World& world) {
    SnapshotCluster cluster(world, {.max_bytes = 100});
    const NodeId leader = cluster.wait_for_committing_leader();
    const NodeId behind = cluster.others({leader}).front();

    world.crash(behind);
    cluster.propose_many(leader, 60, /*bytes=*/100);
    world.run_for(1s);

    world.restart(behind);
    expect_to_catch_up(world, cluster, behind);
  });
  expect_compaction();
}

enum class FaultKind : std::uint8_t { lost, late, repeated, restart };

/// Repeats a three-chunk transfer ten times, applying the fault to a later message each time.
void inject_at_each_step(World& world, FaultKind fault) {
  SnapshotCluster cluster(world, {.state_bytes = 250, .max_bytes = 100});
  for (int step = 1; step <= 10; ++step) {
    const NodeId behind = cluster.others({cluster.wait_for_leader()}).front();
    world.crash(behind);
    isolate_and_compact(world, cluster, behind);

    const auto sent = std::make_shared<int>(0);
    const auto is_hit = [=](const Envelope& message) {
      return (message.from == behind || message.to == behind) && ++*sent == step;
    };
    if (fault == FaultKind::late) world.delay(is_hit, 130ms);
    if (fault == FaultKind::repeated) world.duplicate(is_hit, 15ms);
    if (fault != FaultKind::late && fault != FaultKind::repeated) world.drop(is_hit);

    world.restart(behind);
    cluster.connect_all();
    world.run_until([&] { return *sent >= step; }, 2s);
    if (fault == FaultKind::restart) {
      world.run_for(1us);
      world.crash(behind);
    }
    world.restart(behind);  // has no effect unless it has just crashed

    expect_to_catch_up(world, cluster, behind);
    cluster.expect_progress();
    world.heal();
  }
}

GRADED_TEST(Snapshots, AFaultAtEachChunk, 1,
            "a transfer completes whichever of its messages is lost, delayed, duplicated or "
            "followed by a restart" +
                cite("5c.5", "5c.6")) {
  using enum FaultKind;
  for (const FaultKind fault : {lost, late, repeated, restart}) {
    simulate({.options = limited}, inject_at_each_step, fault);
  }
  expect_compaction();
}

}  // namespace
}  // namespace octet::raft::grader
