#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/topics/partition.h"

/// Tests for offsets, reads and the deletion of old records.
namespace octet::topics::grader {
namespace {

void expect_no_records(Partition& partition, Offset offset, const std::string& why) {
  if (partition.read_now(offset).batches.empty()) return;
  fail("expected no records from offset " + std::to_string(offset) + " on, because " + why +
       cite("6d.3"));
}

GRADED_TEST(Replicas, OffsetsAndReads, 2,
            "records have consecutive offsets, and consumers can start reading at any of them" +
                cite("6d.2", "6d.3")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/1);
    partition.elect(first);
    expect_no_records(partition, 0, "the log is empty");

    Offset end = 0;
    for (const std::uint32_t count : {1U, 3U, 1U, 100U, 2U, 1U}) {
      if (count == 100) partition.restart({first});
      const Offset offset = partition.append_committed(partition.batch(count));
      EXPECT_EQ(offset, end) << "records must have consecutive offsets" << cite("6d.2");
      end += count;
    }

    for (Offset offset = 0; offset < end; ++offset) {
      for (const std::size_t max_bytes : {1U, 20U, 1'000U}) partition.read_now(offset, max_bytes);
    }

    expect_no_records(partition, end, "the consumer has read everything");
    partition.expect_refusal(partition.read(end + 1), Reason::out_of_range,
                             "the log ends at offset " + std::to_string(end) + cite("6d.3"));
    partition.expect_log();
  });
}

GRADED_TEST(Replicas, LeaderAcksBecomeReadable, 1,
            "records appended with `Acks::leader` are committed and can be read, although no "
            "producer waits for that" +
                cite("6d.3", "6d.4")) {
  for (const std::size_t replicas : {1U, 3U}) {
    simulate({.options = limited}, [=](World& world) {
      Partition partition(world, replicas);
      partition.elect(first);
      for (int i = 0; i < 3; ++i)
        partition.append(partition.batch(/*count=*/1, /*bytes=*/20), Acks::leader);
      world.run_for(partition.liveness_timeout());
      partition.expect_high_watermark(3);
      for (const std::size_t max_bytes : {99U, 60U, 40U, 39U})
        partition.read_now(/*offset=*/0, max_bytes);
    });
  }
}

GRADED_TEST(Replicas, OnlyTheLeaderAnswers, 1,
            "a replica that is not the leader rejects appends and reads" + cite("6d.5")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/3);
    const Violation too_early = "the controller has appointed no leader yet" + cite("6d.5");
    partition.expect_refusal(partition.append(partition.batch(), Acks::leader, first),
                             Reason::not_leader, too_early);
    partition.expect_refusal(partition.read(/*offset=*/0, /*max_bytes=*/100, first),
                             Reason::not_leader, too_early);

    for (const NodeId leader : partition.replicas()) {
      partition.elect(leader);
      partition.append_committed(partition.batch());
      for (const NodeId id : partition.replicas()) {
        if (id == leader) continue;
        const Violation why = "replica " + std::to_string(leader.value) + " leads" + cite("6d.5");
        const auto append = partition.append(partition.batch(), Acks::leader, id);
        partition.expect_refusal(append, Reason::not_leader, why);
        partition.expect_refusal(partition.read(/*offset=*/0, /*max_bytes=*/100, id),
                                 Reason::not_leader, why);
      }
    }
    partition.expect_log();
  });
}

void trim(World& world, const std::vector<NodeId>& ids, Offset offset) {
  for (const NodeId id : ids) world.input(id, Input(Trim{offset}));
}

GRADED_TEST(Replicas, OldRecordsAreDeleted, 1,
            "deleting old records does not change the offsets of the others" + cite("6d.9")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/3);
    partition.elect(first);

    // 1. Commit ten records in five batches, without `third`.
    world.isolate(third);
    partition.wait_for_in_sync({first, second});
    for (auto i = 0UL; i < 5; ++i)
      partition.append_committed(sequenced_batch(/*producer=*/7, 2 * i, /*count=*/2));

    // 2. Delete the first two batches.
    trim(world, {first, second}, /*offset=*/5);  // within a batch
    partition.expect_refusal(partition.read(/*offset=*/3), Reason::out_of_range,
                             "this record is deleted" + cite("6d.9"));
    partition.expect_log(/*start=*/4);

    // 3. Delete everything, and restart all replicas.
    const Offset end = partition.read_now(/*offset=*/10).high_watermark;
    trim(world, {first, second}, end);
    world.run_for(1s);  // let the trim reach the disks
    partition.restart(partition.replicas());
    expect_no_records(partition, end, "all records are deleted");
    partition.expect_refusal(partition.read(/*offset=*/3), Reason::out_of_range,
                             "this record is deleted, even after a restart" + cite("6d.9"));
    const Offset next = partition.append_committed(partition.batch());
    EXPECT_EQ(next, end) << "no record may get the offset of a deleted one" << cite("6d.9");

    // 4. `third` catches up and takes over, without ever having seen the deleted records.
    world.heal();
    partition.wait_for_in_sync(partition.all());
    partition.elect(third);
    partition.append_committed(sequenced_batch(/*producer=*/7, /*sequence=*/10));
    partition.expect_log(end);
  });
}

/// Within one epoch, the leader deletes records that a follower is still trying to fetch.
GRADED_TEST(Replicas, AFollowerSkipsDeletedRecords, 1,
            "a follower catches up even if the leader has deleted records that it lacks" +
                cite("6d.9")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/2);
    partition.elect(first);
    partition.append_committed(sequenced_batch(/*producer=*/7, /*sequence=*/0));

    // 1. Stall the follower by dropping large messages.
    constexpr std::size_t large_batch = 2'000;
    world.drop([](const sim::Envelope& message) { return message.bytes.size() >= large_batch; });
    for (int i = 0; i < 4; ++i) {
      partition.append_committed(i == 1 ? sequenced_batch(/*producer=*/7, /*sequence=*/1)
                                        : partition.batch(/*count=*/1, large_batch));
    }
    world.run_for(1s);

    // 2. Trim past the follower's position before letting it catch up.
    trim(world, {first}, /*offset=*/3);
    world.run_for(1s);
    world.heal();
    partition.pause_controller();
    partition.wait_for_alter_isr(second, /*is_included=*/true);
    partition.resume_controller();

    // 3. After a failover, sequence 2 must be accepted although the follower never saw sequence 1.
    world.crash(first);
    partition.elect(second, {second}, {second});
    partition.expect_refusal(partition.read(/*offset=*/2), Reason::out_of_range,
                             "this record was deleted before the follower got it" + cite("6d.9"));
    partition.append_committed(sequenced_batch(/*producer=*/7, /*sequence=*/2));
    partition.expect_log(/*start=*/3);
  });
}

GRADED_TEST(Replicas, TheViewDescribesTheLog, 1,
            "the leader's view shows the start, the end and the high watermark of its log" +
                cite("6d.14")) {
  simulate({.options = limited}, [](World& world) {
    Partition partition(world, /*replicas=*/2);
    partition.elect(first);
    partition.append_committed(partition.batch(/*count=*/2));
    partition.append_committed(partition.batch(/*count=*/3));

    partition.pause_controller();
    world.isolate(second);
    partition.wait_for_acknowledgement(
        partition.append(partition.batch(/*count=*/4), Acks::leader));
    trim(world, {first}, /*offset=*/2);

    world.run_for(1s);

    // The batches cover [0, 2), [2, 5) and [5, 9). The first is deleted, and the last uncommitted.
    const auto view = world.view<ReplicaView>(first);
    EXPECT_EQ(view.start, 2U) << "view() must show where the leader's log starts" << cite("6d.14");
    EXPECT_EQ(view.end, 9U) << "view() must show where the leader's log ends" << cite("6d.14");
    EXPECT_EQ(view.high_watermark, 5U)
        << "view() must show the leader's high watermark" << cite("6d.14");
  });
}

}  // namespace
}  // namespace octet::topics::grader
