#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/topics/partition.h"

/// Tests for the in-sync set and the high watermark.
namespace octet::topics::grader {
namespace {

void expect_pending(const Partition& partition, std::uint64_t call, const Violation& why) {
  if (!partition.is_acknowledged(call)) return;
  fail("the leader acknowledges a record as committed, but " + why);
}

GRADED_TEST(Replicas, AcknowledgedRecordsSurvive, 2,
            "a record acknowledged with `Acks::all` is on the disk of every in-sync replica" +
                cite("6d.4")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Partition partition(world, /*replicas=*/3);
    partition.pause_controller();
    for (const NodeId id : partition.replicas()) world.slow_disk(id, 50ms);
    for (std::size_t i = 0; i < 6; ++i) {
      partition.elect(partition.replicas()[i % 3]);
      partition.append_committed(partition.batch());
      partition.append(partition.batch(), Acks::all);
      partition.append_committed(partition.batch());
      for (const NodeId id : partition.replicas()) {
        world.crash(id);
        world.restart(id);
      }
    }
    partition.elect(first);
    partition.expect_log();
  });
}

GRADED_TEST(Replicas, LeaderAcksAreDurable, 1,
            "a record acknowledged with `Acks::leader` is on the leader's disk" + cite("6d.4")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/1);
    world.slow_disk(first, 50ms);
    partition.elect(first);
    for (int crashes = 0; crashes < 10; ++crashes) {
      Offset end = 0;
      for (int i = 0; i < 5; ++i) {
        const std::uint64_t call = partition.append(partition.batch(), Acks::leader);
        end = partition.wait_for_acknowledgement(call) + 1;
      }
      partition.restart({first});
      if (partition.append_committed(partition.batch()) == end) continue;
      fail("the leader has lost records in a crash, although it had acknowledged them" +
           cite("6d.4"));
    }
  });
}

GRADED_TEST(Replicas, ConsumersSeeOnlyCommittedRecords, 2,
            "consumers do not see a record that an in-sync follower lacks" + cite("6d.4")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Partition partition(world, /*replicas=*/3);
    partition.elect(first);
    const Offset end = partition.append_committed(partition.batch()) + 1;

    partition.pause_controller();
    world.isolate(third);
    partition.wait_for_acknowledgement(partition.append(partition.batch(), Acks::leader));
    const std::uint64_t uncommitted = partition.append(partition.batch(), Acks::all);

    for (int i = 0; i < 10; ++i) {
      world.run_for(partition.liveness_timeout() / 10);
      const bool sees_next = !partition.read_now(end).batches.empty();
      const bool sees_last = !partition.read_now(end + 1).batches.empty();
      if (!sees_next && !sees_last) continue;
      fail("a consumer sees a record that in-sync replica " + std::to_string(third.value) +
           " does not have" + cite("6d.4"));
    }
    expect_pending(partition, uncommitted, "an in-sync replica does not have it" + cite("6d.4"));
    partition.expect_high_watermark(end);

    world.crash(first);
    world.heal();
    partition.elect(third, {second, third});
    partition.expect_log();
  });
}

GRADED_TEST(Replicas, TheControllerRemovesAFollower, 1,
            "a lagging follower counts as in sync until the controller has removed it" +
                cite("6d.6")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Partition partition(world, /*replicas=*/2);
    partition.elect(first);
    partition.append_committed(partition.batch());

    partition.pause_controller();
    world.isolate(second);
    const std::uint64_t call = partition.append(partition.batch(), Acks::all);
    partition.wait_for_alter_isr(second, /*is_included=*/false);

    world.run_for(partition.liveness_timeout());
    expect_pending(partition, call,
                   "the controller may still appoint a follower that lacks it" +
                       cite("6d.6").as(FailureKind::safety));

    partition.resume_controller();
    partition.wait_for_in_sync({first});
    partition.wait_for_acknowledgement(call);
    partition.expect_log();
  });
}

GRADED_TEST(Replicas, FetchingIsNotCatchingUp, 1,
            "a follower that keeps fetching but receives nothing is removed from the in-sync set" +
                cite("6d.6")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/2);
    partition.elect(first);
    partition.append_committed(partition.batch());
    world.cut_one_way(first, second);
    partition.append(partition.batch(), Acks::leader);
    partition.wait_for_in_sync({first});
  });
}

GRADED_TEST(Replicas, ANewMemberCountsAtOnce, 1,
            "a follower counts as in sync as soon as the leader asks to add it" + cite("6d.6")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Partition partition(world, /*replicas=*/2);
    partition.elect(first);

    // 1. Remove the follower from the in-sync set.
    world.isolate(second);
    partition.wait_for_in_sync({first});
    partition.append_committed(partition.batch());

    // 2. The leader requests to add the follower back, but receives no response.
    partition.pause_controller();
    world.heal();
    partition.wait_for_alter_isr(second, /*is_included=*/true);

    // 3. Without the follower, a new record must not commit.
    world.isolate(second);
    const std::uint64_t call = partition.append(partition.batch(), Acks::all);
    world.run_for(partition.liveness_timeout());
    expect_pending(partition, call,
                   "the controller may have added the follower that lacks it" +
                       cite("6d.6").as(FailureKind::safety));

    // 4. The controller did accept the request, and fails over to the follower.
    world.crash(first);
    partition.elect(second, {second}, {second});
    partition.expect_log();
  });
}

GRADED_TEST(Replicas, AnUnansweredRequestStillCounts, 1,
            "a follower that the leader has asked to add still counts when the leader wants yet "
            "another in-sync set" +
                cite("6d.6")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/3);
    partition.elect(first);

    // 1. Shrink the in-sync set to the leader.
    world.isolate(first);
    partition.append_committed(partition.batch());
    partition.wait_for_in_sync({first});

    // 2. The leader asks the controller to count `second` as in sync, but gets no response.
    partition.pause_controller();
    world.heal();
    world.isolate(third);
    partition.wait_for_alter_isr(second, /*is_included=*/true);

    // 3. Now only `third` is reachable, which isn't enough to commit.
    world.heal();
    world.isolate(second);
    const std::uint64_t call = partition.append(partition.batch(), Acks::all);
    world.run_for(partition.liveness_timeout());
    expect_pending(partition, call,
                   "the controller may have accepted the first request" + cite("6d.6"));
  });
}

GRADED_TEST(Replicas, ANewMemberHasEverything, 1,
            "a new leader adds a follower only when it has every record that might be committed" +
                cite("6d.6")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Partition partition(world, /*replicas=*/3, {.max_bytes = 1});
    partition.elect(first);

    // 1. Commit ten records without `third`.
    world.isolate(third);
    partition.wait_for_in_sync({first, second});
    for (int i = 0; i < 10; ++i) partition.append_committed(partition.batch());

    // 2. `second` leads after a restart, so its high watermark can be stale.
    world.crash(first);
    world.crash(second);
    world.restart(second);
    world.heal();
    partition.elect(second, {first, second});

    // 3. Fail over to `third` as soon as it is proposed for the in-sync set.
    partition.wait_for_alter_isr(third, /*is_included=*/true);
    world.crash(second);
    partition.elect(third, {third});
    partition.expect_log();
  });
}

GRADED_TEST(Replicas, MessagesHaveALimit, 1,
            "a message carries at most `max_bytes` of records" + cite("6d.5")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/2, {.max_bytes = 50'000});
    world.isolate(second);
    const auto observation = world.observe([](const sim::Envelope& message) {
      // This leaves ample room for headers, but none for a second batch.
      constexpr std::size_t max_message_bytes = 75'000;
      EXPECT_LE(message.bytes.size(), max_message_bytes)
          << "a message is too large for a max_bytes of 50,000" << cite("6d.5");
    });

    partition.elect(first, {first});
    for (int i = 0; i < 10; ++i)
      partition.append_committed(partition.batch(/*count=*/1, /*bytes=*/49'999));
    world.heal();
    partition.wait_for_in_sync(partition.all());
  });
}

void expect_never_removed(const Partition& partition, NodeId id, const std::string& why) {
  const auto lacks = [id](const std::set<NodeId>& in_sync) { return !in_sync.contains(id); };
  if (std::ranges::none_of(partition.in_sync_sets(), lacks)) return;
  fail("the leader asks to remove replica " + std::to_string(id.value) + ", " + why + cite("6d.6"));
}

GRADED_TEST(Replicas, FollowersKeepUpUnderLoad, 1,
            "a healthy follower stays in sync, or catches up, under a steady load" + cite("6d.6")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/3, {.max_lag = 500ms});
    partition.elect(first);
    const Duration end = 2 * partition.liveness_timeout();

    // We append faster than a follower can fetch, so the end of the log keeps moving.
    for (Duration at{}; at < end; at += 1ms) {
      world.at(at, [&] { partition.append(partition.batch(), Acks::leader); });
    }

    const std::string load = ". Followers must keep up with 1,000 new batches a second";
    world.isolate(third);
    partition.wait_for_in_sync({first, second}, load);
    world.heal();
    partition.wait_for_in_sync(partition.all(), load);
    world.run_for(end - world.now());
    expect_never_removed(partition, second, "which is healthy" + load);
    partition.expect_log();
  });
}

GRADED_TEST(Replicas, AShortOutageIsTolerated, 1,
            "a follower that is unreachable for less than `max_lag` stays in the in-sync set" +
                cite("6d.6")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/2);
    partition.elect(first);
    partition.append_committed(partition.batch());
    world.isolate(second);
    partition.append(partition.batch(), Acks::leader);
    world.run_for(1200ms);
    world.heal();
    world.run_for(partition.liveness_timeout());
    expect_never_removed(partition, second,
                         "which was unreachable for only 1.2s with a max_lag of 2s");
  });
}

GRADED_TEST(Replicas, TooFewReplicas, 1,
            "no record is committed while fewer than `min_in_sync` replicas are in sync" +
                cite("6d.4")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Partition partition(world, /*replicas=*/3, {.min_in_sync = 2});
    partition.elect(first);
    const Offset end =
        partition.append_committed(sequenced_batch(/*producer=*/9, /*sequence=*/0)) + 1;

    world.isolate(first);
    const std::uint64_t early = partition.append(partition.batch(), Acks::all);
    partition.wait_for_in_sync({first});

    for (const std::uint64_t sequence : {0U, 1U}) {  // a retry, and a new batch
      partition.expect_refusal(
          partition.append(sequenced_batch(/*producer=*/9, sequence), Acks::all),
          Reason::not_enough_replicas, "only the leader is in sync" + cite("6d.4"));
    }
    EXPECT_EQ(partition.read_now(/*offset=*/0).high_watermark, end)
        << "the high watermark must stay at the end of the committed records" << cite("6d.4");

    partition.wait_for_acknowledgement(partition.append(partition.batch(), Acks::leader));
    partition.pause_controller();
    world.heal();
    // The controller ignores requests for a larger set.
    world.run_for(partition.liveness_timeout());

    expect_pending(partition, early,
                   "only one replica is in sync, and min_in_sync is 2" + cite("6d.4"));
    if (!partition.read_now(end).batches.empty()) {
      fail("a consumer sees a new record with one replica in sync, but min_in_sync is 2" +
           cite("6d.4"));
    }

    partition.resume_controller();
    partition.wait_for_in_sync(partition.all());
    partition.append_committed(sequenced_batch(/*producer=*/9, /*sequence=*/1));
    partition.expect_log();
  });
}

GRADED_TEST(Replicas, AFollowerFailsWhileCatchingUp, 1,
            "a follower that falls silent just before it would be added blocks no append" +
                cite("6d.7")) {
  for (int messages = 1; messages <= 6; ++messages) {
    simulate({.options = limited}, [=](World& world) {
      Partition partition(world, /*replicas=*/2, {.max_bytes = 1});
      partition.elect(first, {first}, {first});
      for (int i = 0; i < 10; ++i) partition.append_committed(partition.batch());

      int sent = 0;
      world.drop([&](const sim::Envelope& message) {
        return message.from == second && ++sent > messages;
      });

      world.input(second, Input(partition.leader_and_isr()));
      world.run_for(500ms);
      partition.append_committed(partition.batch());
    });
  }
}

GRADED_TEST(Replicas, ALeaderMissesAnEpoch, 1,
            "followers do not count as lagging for the time in which another replica led" +
                cite("6d.6")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/2);
    partition.elect(first);
    partition.append_committed(partition.batch());

    partition.pause_controller();
    partition.elect(second, partition.all(), {second});
    world.run_for(partition.liveness_timeout());

    partition.resume_controller();
    partition.elect(first);
    world.run_for(partition.liveness_timeout());
    expect_never_removed(partition, second, "which has never lagged in this epoch");
  });
}

GRADED_TEST(
    Replicas, TrimmingCommitsNothing, 1,
    "when `Trim` deletes a deposed leader's uncommitted batch, that batch is not acknowledged" +
        cite("6d.4")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/2);
    partition.elect(first);

    // 1. `first` misses both its reelection and its replacement by `second`.
    partition.elect(first, partition.all(), {});
    const LeaderAndIsr delayed = partition.leader_and_isr();
    partition.elect(second, {second}, {second});

    // 2. Both leaders append at the same offset, but only `second` can commit.
    const std::uint64_t lost = partition.append(partition.batch(), Acks::all, first);
    const Offset end = partition.append_committed(partition.batch()) + 1;

    // 3. `first` trims that offset and then receives the delayed reelection.
    world.input(first, Input(Trim{end}));
    world.run_for(1s);
    world.input(first, Input(delayed));
    world.run_for(1s);
    expect_pending(partition, lost, "no other replica has it" + cite("6d.4"));
  });
}

}  // namespace
}  // namespace octet::topics::grader
