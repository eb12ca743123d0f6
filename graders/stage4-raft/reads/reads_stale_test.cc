#include <vector>

#include "graders/harness/coverage.h"
#include "graders/stage4-raft/nemesis_runs.h"
#include "graders/stage4-raft/reads.h"

/// Tests that servers don't serve reads from potentially stale state (dissertation, §6.4).
namespace octet::raft::grader {
namespace {

/// How the leader is separated from the majority.
enum class LeaderFault { alone, with_a_follower, paused };

void lose_a_leader(World& world, std::size_t size, Reads reads, LeaderFault how) {
  Cluster cluster(world, size, with_reads(reads));
  Reader reader(world, cluster);
  const NodeId old = cluster.wait_for_stable_leader();
  reader.expect_read(cluster.servers());

  std::vector<NodeId> lost = {old};
  if (how == LeaderFault::with_a_follower) lost.push_back(cluster.others({old}).front());
  const auto others = cluster.others(lost);
  cluster.connect({lost, others});

  // 1. Only a lease could justify answering right after the partition.
  const auto at_once = reader.read(old);
  world.run_for(50ms);
  EXPECT_FALSE(reads == Reads::index && reader.is_answered(at_once))
      << name(old) << " answers a read, although no majority has replied since it arrived"
      << cite("4e.1");
  if (how == LeaderFault::paused) world.pause(old);

  // 2. The majority commits new commands, which makes any answer from the minority stale.
  for (int i = 0; i < 3; ++i) {
    cluster.expect_progress(others);
    if (how == LeaderFault::paused) continue;
    for (const NodeId id : lost) reader.read_for(id, /*every=*/20ms, /*time=*/200ms);
  }

  world.resume(old);
  for (const NodeId id : lost) reader.read_for(id, /*every=*/20ms, /*time=*/1s);

  // 3. A read that is still waiting when the partition heals must end.
  const auto request = reader.read(old);
  cluster.connect_all();
  EXPECT_TRUE(world.run_until([&] { return reader.has_ended(request); }, cluster.election_bound()))
      << name(old) << " sees a later term, but never rejects a read that it has not answered"
      << cite("4e.5");
  reader.expect_read(cluster.servers());
}

/// Reads at an isolated leader every 3 minutes for 40 minutes, in case it eventually stops waiting.
void read_without_a_quorum(World& world, Reads reads) {
  Config config = with_long_timeouts();
  config.reads = reads;
  Cluster cluster(world, /*size=*/3, config);
  Reader reader(world, cluster);
  const NodeId old = cluster.wait_for_stable_leader();
  reader.expect_read(cluster.servers());

  const auto others = cluster.others({old});
  cluster.connect({others});
  cluster.expect_progress(others);
  reader.read_for(old, /*every=*/3min, cluster.election_bound());

  cluster.connect_all();
  reader.expect_read(cluster.servers());
}

GRADED_TEST(
    Reads, AFormerLeaderDoesNotAnswer, 2,
    "a leader without a majority answers no reads, and rejects them once it sees a later term" +
        cite("4e.1", "4e.5")) {
  for (const Reads reads : read_modes) {
    const auto lose = [&](std::size_t size, LeaderFault how) {
      simulate({.options = limited}, lose_a_leader, size, reads, how);
    };
    lose(/*size=*/3, LeaderFault::alone);
    lose(/*size=*/3, LeaderFault::paused);
    lose(/*size=*/5, LeaderFault::alone);
    lose(/*size=*/5, LeaderFault::with_a_follower);
    simulate({.options = limited}, read_without_a_quorum, reads);
  }
}

/// Checks that old replies can't confirm a new read:
/// 1. We delay or duplicate the replies to the leader by 15 s. With `duplicates`, this includes a
///    follower's requests for a read index.
/// 2. The other servers elect a new leader and commit a command.
/// 3. We keep reading at the old leader until the late messages have arrived.
void confirm_late(World& world, Reads reads, bool duplicates) {
  Cluster cluster(world, /*size=*/3, with_reads(reads));
  Reader reader(world, cluster);
  const NodeId old = cluster.wait_for_stable_leader();
  reader.expect_read(cluster.servers());

  constexpr Duration late = 15s;
  bool is_early = true;
  const auto to_old = [&](const Envelope& sent) { return is_early && sent.to == old; };
  if (duplicates) {
    world.duplicate(to_old, late);
  } else {
    world.delay(to_old, late);
  }
  reader.read_for(old, /*every=*/60ms, /*time=*/300ms);
  if (duplicates) reader.read_for(cluster.others({old}).front(), /*every=*/60ms, /*time=*/300ms);
  is_early = false;
  const Duration end = world.now() + late + 3s;

  const auto others = cluster.others({old});
  for (const NodeId id : others) world.cut_one_way(old, id);
  world.drop(sent_to(old));  // messages in flight still arrive
  cluster.expect_progress(others);
  reader.read_for(old, /*every=*/2s, end - world.now());

  world.heal();
  cluster.connect_all();
  reader.expect_read(cluster.servers());
}

GRADED_TEST(
    Reads, OldRepliesConfirmNothing, 1,
    "only replies to requests sent after a read arrived can confirm leadership for that read" +
        cite("4e.1")) {
  for (const Reads reads : read_modes) {
    for (const bool duplicates : {true, false}) {
      simulate({.options = limited}, confirm_late, reads, duplicates);
    }
  }
}

/// Elects a leader that stores the last committed entry without knowing that it is committed.
void elect_with_a_stale_commit_index(World& world, Reads reads) {
  Cluster cluster(world, /*size=*/3, with_reads(reads));
  Reader reader(world, cluster);
  const NodeId old = cluster.wait_for_stable_leader();
  const NodeId next = cluster.others({old}).front();
  const NodeId behind = cluster.others({old}).back();
  reader.expect_read(cluster.servers());

  cluster.connect({{old, next}});
  cluster.propose_many(old, 3);
  world.run_for(cluster.heartbeats(1));
  const std::string last = cluster.propose(old);
  const auto is_committed = [&] { return cluster.is_committed(last); };
  EXPECT_TRUE(world.run_until(is_committed, cluster.heartbeats(20)))
      << quote(last) << " is not committed, although its leader reaches a majority" << cite("4b.6");

  cluster.connect({{next, behind}});
  EXPECT_EQ(cluster.wait_for_leader({next, behind}), next)
      << name(behind) << " must not win, because its log is shorter" << cite("4a.5");

  reader.read_for(next, /*every=*/1ms, /*time=*/200ms);
  reader.expect_read({next, behind});
  cluster.connect_all();
  reader.expect_read(cluster.servers());
}

GRADED_TEST(Reads, ANewLeaderWaits, 1,
            "a new leader does not answer reads with its commit index until it has committed an "
            "entry of its own term" +
                cite("4e.2")) {
  for (const Reads reads : read_modes) {
    simulate({.options = limited, .runs = 3}, elect_with_a_stale_commit_index, reads);
  }
}

GRADED_TEST(Reads, RandomFaults, 2,
            "a read sees everything committed before it, despite crashes, pauses, partitions and "
            "clock drift" +
                cite("4e.1", "4e.2", "4e.3", "4e.4", "4e.5")) {
  grading::expect_marks({"a new leader gets a read", "a stale leader gets a read"});
  simulate_with_nemesis({.config = with_reads(Reads::index, /*max_drift_ppm=*/100'000),
                         .extra = {ExtraRule::refused_reads},
                         .runs = 20,
                         .drawn_runs = 12});
  simulate_with_nemesis({.config = with_reads(Reads::lease, /*max_drift_ppm=*/100'000),
                         .extra = {ExtraRule::refused_reads},
                         .runs = 50,
                         .rotating_runs = 20,
                         .drawn_runs = 12});
}

}  // namespace
}  // namespace octet::raft::grader
