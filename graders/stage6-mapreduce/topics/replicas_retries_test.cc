#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage6-mapreduce/topics/partition.h"

/// Tests for idempotent producers, whose retries are identified by sequence numbers.
namespace octet::topics::grader {
namespace {

using BatchAtOffset = std::pair<Batch, Offset>;

/// Commits five batches from each of two producers.
std::vector<BatchAtOffset> append_sequenced(Partition& partition) {
  std::vector<BatchAtOffset> stored;
  const std::vector<std::pair<std::uint64_t, std::uint32_t>> batches = {
      {0, 1}, {1, 3}, {4, 1}, {5, 2}, {7, 1}};
  for (const auto& [sequence, count] : batches) {
    for (const std::uint64_t producer : {9U, 4U}) {
      const Batch batch = sequenced_batch(producer, sequence, count);
      stored.emplace_back(batch, partition.append_committed(batch));
    }
  }
  return stored;
}

/// Appends one batch per producer, with all requests outstanding concurrently.
void append_at_once(Partition& partition, int producers, std::vector<BatchAtOffset>& stored) {
  std::vector<std::pair<Batch, std::uint64_t>> calls;
  for (int i = 0; i < producers; ++i) {
    const Batch batch = sequenced_batch(~static_cast<std::uint64_t>(i), /*sequence=*/0);
    calls.emplace_back(batch, partition.append(batch, Acks::all));
  }
  for (const auto& [batch, call] : calls)
    stored.emplace_back(batch, partition.wait_for_acknowledgement(call));
}

/// Retries the stored batches, and then checks that producer 9 can't skip record 8.
void expect_deduplicated(Partition& partition, const std::vector<BatchAtOffset>& stored) {
  for (const auto& [batch, offset] : stored) {
    for (const Acks acks : {Acks::all, Acks::leader}) {
      EXPECT_EQ(partition.wait_for_acknowledgement(partition.append(batch, acks)), offset)
          << "a retry of " << name(batch) << " must get the offset of the first attempt"
          << cite("6d.8");
    }
  }
  for (const std::uint64_t sequence : {9U, 9U, 20U}) {
    partition.expect_refusal(partition.append(sequenced_batch(/*producer=*/9, sequence), Acks::all),
                             Reason::out_of_order,
                             "record 8 of producer 9 is missing" + cite("6d.8"));
  }
}

void retry_at_each_leader(World& world, int more_producers) {
  Partition partition(world, /*replicas=*/2);
  partition.elect(first);
  partition.expect_refusal(
      partition.append(sequenced_batch(/*producer=*/9, /*sequence=*/1), Acks::all),
      Reason::out_of_order, "record 0 of producer 9 is missing" + cite("6d.8"));
  std::vector<BatchAtOffset> stored = append_sequenced(partition);
  append_at_once(partition, more_producers, stored);

  // Allow for a follower that copies only one batch per retry interval.
  world.run_until([&] { return partition.leader_and_isr().in_sync.contains(second); },
                  more_producers * ReplicaConfig().retry_interval);
  partition.wait_for_in_sync(partition.all());
  expect_deduplicated(partition, stored);

  // The follower must recognize the same retries, both after a failover and after a restart.
  world.crash(first);
  partition.elect(second, {second}, {second});
  expect_deduplicated(partition, stored);

  partition.restart({second});
  expect_deduplicated(partition, stored);

  partition.append_committed(sequenced_batch(/*producer=*/9, /*sequence=*/8, /*count=*/1));
  partition.append_committed(sequenced_batch(/*producer=*/9, /*sequence=*/9, /*count=*/1));
  // This retry is so old that the leader is allowed to reject it.
  partition.append(sequenced_batch(/*producer=*/9, /*sequence=*/0), Acks::all);
  partition.expect_log();
}

GRADED_TEST(Replicas, RetriesAndGaps, 2,
            "every leader recognizes retries and rejects a batch if earlier records are missing" +
                cite("6d.8")) {
  simulate({.options = limited, .runs = 2}, retry_at_each_leader, /*more_producers*/ 0);
  simulate({.options = limited}, retry_at_each_leader, grading::large_count);
}

}  // namespace
}  // namespace octet::topics::grader
