#include "graders/stage3-partitioning/single-leader/replicas.h"

/// Tests that an epoch has at most one leader and that old leaders are fenced (3c.4 to 3c.6).
namespace octet::single_leader::grader {
namespace {

/// Starts a failover for the same epoch on both sides of a partition.
void ask_both_halves(World& world, std::size_t size, std::size_t min_replicas) {
  Replicas replicas(world, size, {.min_replicas = min_replicas});
  replicas.bootstrap();
  const std::vector<NodeId> one = first_of(replicas.ids(), size / 2);
  const std::vector<NodeId> other = replicas.others(one);

  world.partition({one, other});
  const Epoch epoch = replicas.fail_over(one.front());
  replicas.fail_over(other.back(), epoch);
  world.run_for(2s);
  world.heal();
  world.run_for(2s);
  replicas.expect_agreement();
}

GRADED_TEST(FailOver, OneLeaderInAnEpoch, 3,
            "an epoch has at most one leader, even if both sides of a network partition receive "
            "the FailOver" +
                cite("3c.4")) {
  for (const std::size_t size : {2U, 3U, 4U, 5U}) {
    for (const std::size_t min_replicas : {size, std::size_t{1}})
      simulate(once, ask_both_halves, size, min_replicas);
  }
}

/// In each round, a replica restarts after promising an epoch, and another coordinator requests the
/// same epoch. We run 130 rounds in order to trigger log compaction.
GRADED_TEST(
    FailOver, PromisesSurviveRestarts, 2,
    "a restarted replica never promises the same epoch twice, even after compacting its log" +
        cite("3c.4", "3c.5")) {
  grading::simulate_untraced({}, [](World& world) {
    Replicas replicas(world, /*size=*/3, {.min_replicas = 2});
    const auto& ids = replicas.ids();
    for (int i = 0; i < 130; ++i) {
      world.isolate(ids[2]);
      const NodeId leader = replicas.elect(ids[0]);
      const Epoch epoch = replicas.view(leader).epoch;

      world.crash(ids[1]);
      world.heal();
      world.isolate(ids[0]);
      world.restart(ids[1]);
      replicas.fail_over(ids[2], epoch);
      world.run_for(150ms);
      world.heal();
      world.run_for(150ms);  // let the logs converge
    }
    replicas.expect_agreement();
  });
}

/// Elects a new leader while the old one is isolated, and then lets the old leader replicate to the
/// follower, optionally after restarting the follower.
void let_the_old_leader_send(World& world, bool crash) {
  Replicas replicas(world, /*size=*/3, {.min_replicas = 2});
  const NodeId old = replicas.bootstrap();
  const auto others = replicas.others({old});

  cut(world, {old}, others);
  const NodeId leader = replicas.elect(others.front());
  const NodeId follower = leader == others.front() ? others.back() : others.front();

  if (crash) {
    cut(world, {leader}, {follower});
    world.crash(follower);
    world.restart(follower);
  }

  world.heal_one_way(old, follower);
  world.heal_one_way(follower, old);
  const std::size_t put = replicas.put(old);
  world.run_for(1s);
  EXPECT_EQ(replicas.answer<Acknowledged>(put), nullptr)
      << name(follower)
      << " must reject the old leader, because it has promised a later epoch, but " << name(old)
      << " acknowledges a write" << cite("3c.5");

  // The old leader might have learned the new epoch from a rejection.
  if (crash) {
    world.crash(old);
    world.restart(old);
    world.run_for(150ms);
  }
  world.heal();
  world.run_for(1s);
  EXPECT_EQ(replicas.view(old).role, Role::follower)
      << name(old) << " must become a follower when it learns of a later epoch" << cite("3c.5");
  replicas.put_everywhere(leader);
  replicas.expect_agreement();
}

GRADED_TEST(FailOver, TheOldLeaderIsFenced, 3,
            "replicas that know of a later epoch reject the old leader, so it acknowledges no "
            "further writes" +
                cite("3c.1", "3c.5")) {
  for (const bool crash : {false, true}) simulate(twice, let_the_old_leader_send, crash);
}

/// Checks that a reelected leader ignores acknowledgments from its earlier epoch, whether they were
/// remembered or (if `are_late`) delayed by 3 s.
void reelect_with_stale_acks(World& world, bool are_late) {
  Replicas replicas(world, /*size=*/5, {.min_replicas = 3});
  const NodeId leader = replicas.bootstrap();
  const auto others = replicas.others({leader});
  const NodeId responder = others.front();

  // 1. Replicate nine entries to `responder` alone.
  world.partition({{leader, responder}, replicas.others({leader, responder})});
  if (are_late) world.delay(sent_from_to(responder, leader), 3s);
  for (int i = 0; i < 9; ++i) replicas.put(leader);
  world.run_for(120ms);
  world.heal();
  world.cut_off({leader, responder});

  // 2. Have another leader overwrite those entries, and reelect the first.
  const NodeId second = replicas.elect(others.back());
  world.heal();
  replicas.put_everywhere(second);
  if (replicas.elect(leader) != leader) return;
  mark("a replica leads for the second time");

  // 3. Replicate new entries to one other follower. Only the stale acknowledgments could make up a
  //    quorum of three.
  cut(world, {leader, others[1]}, {others[0], others[2], others[3]});
  world.heal_one_way(responder, leader);
  std::size_t put = 0;
  for (int i = 0; i < 9; ++i) put = replicas.put(leader);
  world.run_for(4s);

  EXPECT_EQ(replicas.answer<Acknowledged>(put), nullptr)
      << "min_replicas is 3, but " << name(leader)
      << " acknowledges a write that only two replicas have" << cite("3c.1", "3c.5");

  world.heal();
  replicas.acknowledged(put);
}

GRADED_TEST(
    FailOver, OldResponsesDoNotCount, 1,
    "a replica that leads for the second time does not count responses from its earlier epoch" +
        cite("3c.1", "3c.5")) {
  grading::expect_marks({"a replica leads for the second time"});
  for (const bool are_late : {false, true}) simulate(once, reelect_with_stale_acks, are_late);
}

struct RejoinCase {
  std::size_t min_replicas = 1;
  bool restart = false;  // the old leader restarts while it is isolated
  int newer = 0;         // writes accepted by the new leader
  bool again = false;    // perform a second failover
  int alone = 5;         // writes that reach only the old leader
};

/// Appends writes at an isolated leader, which rejoins after a failover.
void rejoin_old_leader(World& world, const RejoinCase& absence) {
  const auto [min_replicas, restart, newer, again, alone] = absence;
  Replicas replicas(world, /*size=*/3, {.min_replicas = min_replicas, .max_entries = 2});
  const NodeId old = replicas.bootstrap();

  world.isolate(old);
  for (int i = 0; i < alone; ++i) replicas.submit(old, Add{"alone", replicas.next_amount()});
  world.run_for(300ms);

  NodeId leader = replicas.elect(replicas.others({old}).front());
  Token token{};
  for (int i = 0; i < newer; ++i) token = replicas.put_acknowledged(leader);
  if (again) leader = replicas.elect(leader);

  if (restart) {
    world.crash(old);
    world.restart(old);
  }
  const std::size_t early = replicas.read(old, "alone", token);
  world.run_for(300ms);
  const bool is_early = newer > 0 && replicas.answer<Value>(early) != nullptr;
  EXPECT_FALSE(is_early) << "a read must wait until its token is applied, but isolated "
                         << name(old) << " responds to it" << cite("3c.7");

  world.heal();
  if (newer > 0) {
    EXPECT_EQ(replicas.value(early).value, std::nullopt)
        << name(old) << " must have removed the writes that only it had" << cite("3c.6");
  }

  replicas.put_everywhere(leader);
  for (const NodeId id : replicas.ids()) {
    EXPECT_EQ(replicas.view(id).values.count("alone"), 0U)
        << "writes that only the old leader had must be gone, but " << name(id) << " shows them"
        << cite("3c.6");
  }

  if (restart) {
    world.crash(old);
    world.restart(old);
    world.run_for(100ms);
  }
  replicas.put_acknowledged(replicas.elect(old));  // expose state left over from its first epoch
  replicas.expect_agreement();
}

GRADED_TEST(FailOver, ARejoiningLeaderTruncates, 3,
            "an old leader that rejoins discards the entries that no other replica has" +
                cite("3c.6")) {
  for (const std::size_t min_replicas : {1U, 2U}) {
    for (const bool restart : {false, true}) {
      for (const int newer : {0, 2, 9}) {
        for (const bool again : {false, true}) {
          for (const int alone : {1, 5}) {
            simulate(once, rejoin_old_leader,
                     RejoinCase{.min_replicas = min_replicas,
                                .restart = restart,
                                .newer = newer,
                                .again = again,
                                .alone = alone});
          }
        }
      }
    }
  }
}

}  // namespace
}  // namespace octet::single_leader::grader
