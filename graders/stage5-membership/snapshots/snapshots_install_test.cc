#include <functional>
#include <string_view>

#include "graders/stage5-membership/snapshots/compaction.h"
#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

/// Tests for followers that need entries which the leader has compacted (§7, Figure 13).
namespace octet::raft::grader {
namespace {

void catch_up_and_restart(World& world, const Setup& setup) {
  SnapshotCluster cluster(world, setup);
  const NodeId leader = cluster.wait_for_stable_leader();
  const NodeId behind = cluster.others({leader}).front();

  isolate_and_compact(world, cluster, behind);
  cluster.connect_all();
  expect_to_catch_up(world, cluster, behind);
  cluster.expect_progress();

  world.run_for(1s);
  world.crash(behind);
  world.restart(behind);

  // Without the leader, the restarted server is needed for a majority.
  world.crash(leader);
  cluster.expect_progress(cluster.others({leader}));
  world.restart(leader);
  cluster.expect_progress();
}

GRADED_TEST(Snapshots, AServerFarBehindCatchesUp, 3,
            "a server that needs compacted entries receives the snapshot, and still has it after a "
            "restart" +
                cite("5c.5")) {
  for (const std::size_t bytes : {0U, 100U, 101U, 4'000U}) {
    simulate({.options = limited}, catch_up_and_restart,
             Setup{.state_bytes = bytes, .max_bytes = 100});
  }

  // Over a thousand chunks, which can take minutes of simulated time.
  const sim::WorldOptions slow = {.network = {.min_latency = 40ms, .max_latency = 40ms},
                                  .max_events = 500'000};
  grading::simulate_untraced(slow, [](World& world) {
    catch_up_and_restart(world, {.state_bytes = 11'000, .max_bytes = 10});
  });
  expect_compaction();
}

GRADED_TEST(Snapshots, ChunksAreSmall, 2,
            "a message carries at most max_bytes of a snapshot" + cite("5c.5")) {
  for (const Setup& setup : {chunked_setup, Setup{.state_bytes = 70'001, .max_bytes = 9'973}}) {
    simulate({.options = limited}, [&](World& world) {
      SnapshotCluster cluster(world, setup);
      const NodeId behind = cluster.others({cluster.wait_for_stable_leader()}).front();
      isolate_and_compact(world, cluster, behind);

      const auto traffic = measure(world, cluster.servers());
      cluster.connect_all();
      expect_to_catch_up(world, cluster, behind);

      EXPECT_LE(traffic->largest, setup.max_bytes + snapshot_overhead)
          << "a message is too large: it may carry max_bytes = " << setup.max_bytes
          << " bytes of a snapshot, plus 400 bytes "
          << "of overhead; the whole snapshot has " << setup.state_bytes << " bytes"
          << cite("5c.5");
      cluster.expect_progress();
    });
  }
  expect_compaction();
}

/// Recognizes the text near the beginning of every state that SnapshotCluster saves.
bool is_first_chunk(const Envelope& message) {
  return message.bytes.find("written by") != std::string_view::npos;
}

/// Connects all servers, and runs until a matching message has been sent.
void send_until(World& world, SnapshotCluster& cluster,
                const std::function<bool(const Envelope&)>& matches) {
  bool is_sent = false;
  const sim::Observation observation = world.observe(
      [&](const sim::SentMessage& message) { is_sent = is_sent || matches(message); });
  cluster.connect_all();
  world.run_until([&] { return is_sent; }, cluster.election_bound());
}

/// Entries known to be committed must survive in either the log or a snapshot.
GRADED_TEST(
    Snapshots, ACrashWhileInstalling, 2,
    "a server that crashes while installing a snapshot has either its old log or the snapshot" +
        cite("5c.3")) {
  for (const std::size_t effects : {1U, 2U, 3U, 4U}) {
    simulate({.options = limited, .runs = 5}, [=](World& world) {
      SnapshotCluster cluster(world, {});
      const NodeId behind = cluster.others({cluster.wait_for_stable_leader()}).front();
      for (int i = 0; i < 3; ++i) cluster.expect_progress();
      world.run_for(1s);
      const Index known = cluster.view(behind).commit_index;

      // Crash the follower, since an isolated one would advance its term and reject the first
      // chunk.
      world.crash(behind);
      isolate_and_compact(world, cluster, behind);
      world.restart(behind);
      send_until(world, cluster, [=](const Envelope& message) {
        return message.to == behind && is_first_chunk(message);
      });

      world.crash_after_effects(behind, effects);
      world.run_for(1s);
      world.restart(behind);
      EXPECT_TRUE(cluster.end_of_log(behind) > known)
          << name(behind) << " has lost entries that it knew to be committed, because it crashed "
          << "while it installed a snapshot" << cite("5c.3");
      expect_to_catch_up(world, cluster, behind);
    });
  }
  expect_compaction();
}

/// Runs until `chunks` messages have been sent to a server that needs a snapshot.
void begin_a_transfer(World& world, SnapshotCluster& cluster, NodeId behind, std::size_t chunks) {
  isolate_and_compact(world, cluster, behind);
  std::size_t sent = 0;
  send_until(world, cluster,
             [&](const Envelope& message) { return message.to == behind && ++sent >= chunks; });
}

GRADED_TEST(
    Snapshots, ChunksOfTwoLeaders, 2,
    "a server never combines chunks of different snapshots, even if they are for the same index" +
        cite("5c.6")) {
  for (const std::size_t chunks : {5U, 15U, 25U}) {
    simulate({.options = limited}, [=](World& world) {
      SnapshotCluster cluster(world, chunked_setup);
      const NodeId leader = cluster.wait_for_stable_leader();
      const NodeId behind = cluster.others({leader}).front();

      begin_a_transfer(world, cluster, behind, chunks);
      world.isolate(leader);
      expect_to_catch_up(world, cluster, behind);
      cluster.reconnect_and_expect_progress();
    });
  }
  expect_compaction();
}

GRADED_TEST(Snapshots, TheLeaderRestartsDuringATransfer, 1,
            "a leader that restarts as a follower ignores the replies to its chunks, and the "
            "transfer still completes" +
                cite("5c.6")) {
  simulate({.options = limited}, [](World& world) {
    SnapshotCluster cluster(world, chunked_setup);
    const NodeId behind = cluster.others({cluster.wait_for_stable_leader()}).front();
    begin_a_transfer(world, cluster, behind, /*chunks=*/20);
    for (const NodeId id : cluster.others({behind})) {
      world.crash(id);
      world.restart(id);
    }
    expect_to_catch_up(world, cluster, behind);
    cluster.reconnect_and_expect_progress();
  });
  expect_compaction();
}

/// Interleaves chunks from two leaders. We use delayed duplicates for the old leader's chunks,
/// because that server might have stepped down by then.
GRADED_TEST(Snapshots, TwoLeadersSendAtOnce, 1,
            "a server keeps the chunks of a deposed leader apart from those of the new leader" +
                cite("5c.6")) {
  simulate({.options = limited, .runs = 5}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 5, .state_bytes = 1'000, .max_bytes = 100});
    const NodeId old = cluster.wait_for_stable_leader();
    const NodeId behind = cluster.others({old}).front();
    world.crash(behind);
    isolate_and_compact(world, cluster, behind);

    // 1. Start a transfer and drop the replies, collecting 5 s of duplicates.
    world.skew_clock(behind, half_speed);
    world.restart(behind);
    send_until(world, cluster, is_first_chunk);
    world.run_for(30ms);
    world.cut_one_way(behind, old);
    world.duplicate(sent_from_to(old, behind), 5s);
    world.run_for(5s);

    // 2. Isolate both servers until the receiver campaigns in a new term, which another server
    //    wins.
    const Term term = cluster.view(old).term;
    cluster.connect({cluster.others({old, behind})});
    world.run_until([&] { return cluster.view(behind).term > term; }, 2s);

    // 3. Deliver both leaders' chunks, delaying replies to prolong the transfer.
    cluster.connect({cluster.others({old})});
    world.heal_one_way(old, behind);
    world.delay([=](const Envelope& sent) { return sent.from == behind; }, 110ms);
    cluster.expect_progress(cluster.others({old}));
  });
  expect_compaction();
}

}  // namespace
}  // namespace octet::raft::grader
