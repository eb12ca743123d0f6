// Part 6d: a replicated log with producers and consumers. Start with this file, which tests the
// clients, and continue with replication (replicas_test.cc, replicas_in_sync_test.cc) and consumer
// groups (groups_test.cc). The other files cover leader changes, retries and random faults.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage6-mapreduce/other_process.h"
#include "runtime/describe.h"
#include "stage6-mapreduce/api/solution.h"
#include "testing/random.h"

namespace octet::topics::grader {
namespace {

using grading::fail;
using namespace std::string_literals;

std::vector<std::string> sample_keys(const std::string& prefix) {
  grading::Random random(grading::seed(), prefix);
  const std::uint64_t lowest = random.below(1'000'000'000);
  std::vector<std::string> keys;
  for (std::uint64_t i = 0; i < 20'000; ++i) {
    keys.push_back(fmt::format("{}{}", prefix, lowest + 8 * i));
  }
  return keys;
}

std::vector<std::uint32_t> partitions_of(const std::vector<std::string>& keys,
                                         std::uint32_t count) {
  std::vector<std::uint32_t> partitions(keys.size());
  for (std::size_t i = 0; i < keys.size(); ++i) partitions[i] = partition_of(keys[i], count);
  return partitions;
}

std::string partitions_of_keys() {
  std::string text;
  for (const std::uint32_t count : {1U, 7U, 64U}) {
    text += fmt::format("{} ", fmt::join(partitions_of(sample_keys("user "), count), " "));
  }
  return text;
}

GRADED_TEST(Topics, EqualKeysShareAPartition, 1,
            "all producers send records with the same key to the same partition" + cite("6d.1")) {
  // The line feed separates our text from anything that the solution prints.
  const std::string here = '\n' + partitions_of_keys();
  if (grading::is_other_process()) {
    std::cout << here << std::flush;
    return;
  }

  if (!grading::output_of_other_process().ends_with(here)) {
    fail("two processes choose different partitions for the same key" +
         cite("6d.1").as(FailureKind::safety));
  }

  const std::vector<std::uint32_t> partitions = partitions_of(sample_keys("user "), 7);
  EXPECT_LT(std::ranges::min(partitions), std::ranges::max(partitions))
      << "the keys must not all go to the same partition" << cite("6d.1");
}

GRADED_TEST(Topics, KeysAreSpread, 1,
            "keys with any bytes are spread evenly across the partitions" + cite("6d.1")) {
  EXPECT_LT(partition_of(std::string("\0\xff", 2), 3), 3U)
      << "keys can be any bytes" << cite("6d.1");
  EXPECT_LT(partition_of("", 3), 3U) << "a key can be empty" << cite("6d.1");

  for (const std::string& prefix : {"\0user"s, ""s, "https://example.org/accounts/users/"s}) {
    for (const std::uint32_t count : {3U, 8U, 10U}) {
      std::map<std::uint32_t, std::size_t> sizes;
      const std::vector<std::string> keys = sample_keys(prefix);
      for (const std::uint32_t partition : partitions_of(keys, count)) ++sizes[partition];

      for (std::uint32_t partition = 0; partition < count; ++partition) {
        // We accept a quarter more or less than the mean (6d.1). With a uniform hash, this check
        // fails less than once in 10^20 runs.
        const std::size_t quarter = keys.size() / count / 4;
        if (3 * quarter < sizes[partition] && sizes[partition] < 5 * quarter) continue;
        fail(describe("{} keys such as {} must spread over {} partitions, but partition {} gets {} "
                      "of them",
                      keys.size(), quote(keys.front()), count, partition, sizes[partition]) +
             cite("6d.1"));
      }
    }
  }
}

/// Drives an OffsetTracker with one record per character of `keys`, starting at offset `first`.
/// Spaces skip an offset, and "-" stands for the empty key.
class ConsumerFixture {
 public:
  explicit ConsumerFixture(const std::string& keys, Offset first = 10)
      : tracker_(make_offset_tracker(first)), end_(first) {
    expect_position(first);
    receive(keys);
  }

  void receive(const std::string& keys) {
    for (const char key : keys) {
      const Offset offset = end_++;
      if (key == ' ') continue;
      grading::log_step(fmt::format("the consumer receives record {} with key {}", offset, key));
      tracker_->received(offset, key == '-' ? "" : std::string(1, key));
    }
  }

  /// Expects that the consumer starts exactly these records now, in any order.
  void expect_started(std::vector<Offset> expected, const std::string& why) {
    std::vector<Offset> started;
    while (const std::optional<Offset> offset = tracker_->next()) {
      started.push_back(*offset);
      if (started.size() > 100)
        fail("next() keeps returning records instead of nullopt" + cite("6d.13"));
    }
    std::ranges::sort(started);
    if (started == expected) return;
    fail(fmt::format("{}, so the consumer must start {{{}}} now; it starts {{{}}}", why,
                     fmt::join(expected, ", "), fmt::join(started, ", ")) +
         cite("6d.13"));
  }

  void finish(Offset offset) {
    grading::log_step(fmt::format("the consumer has processed record {}", offset));
    tracker_->processed(offset);
  }

  void expect_position(Offset expected) const {
    if (tracker_->position() == expected) return;
    fail(fmt::format("all records below {} are processed, and record {} is not, so the position is "
                     "{}; the consumer commits {}",
                     expected, expected, expected, tracker_->position()) +
         cite("6d.13"));
  }

 private:
  std::unique_ptr<AnyOffsetTracker> tracker_;
  Offset end_;
};

GRADED_TEST(Topics, ConsumerOffsets, 2,
            "a consumer processes each key in order and different keys concurrently, and commits "
            "only what it has processed" +
                cite("6d.13")) {
  ConsumerFixture consumer("aababc");
  consumer.expect_started({10, 12, 15}, "these are the first records of their keys");
  consumer.expect_position(10);

  consumer.finish(15);
  consumer.expect_started({}, "keys a and b are busy");
  consumer.finish(12);
  consumer.expect_started({14}, "record 12 of key b is processed");
  consumer.finish(14);
  consumer.expect_position(10);

  consumer.finish(10);
  consumer.expect_position(11);
  consumer.expect_started({11}, "record 10 of key a is processed");
  consumer.finish(11);
  consumer.expect_started({13}, "record 11 of key a is processed");
  consumer.expect_position(13);
  consumer.finish(13);
  consumer.expect_position(16);

  consumer.receive("ab");
  consumer.expect_position(16);
  consumer.expect_started({16, 17}, "all earlier records of these keys are processed");
  consumer.receive("a");
  consumer.expect_started({}, "key a is busy");
  consumer.finish(16);
  consumer.expect_started({18}, "record 16 of key a is processed");
  consumer.expect_position(17);
}

GRADED_TEST(Topics, OffsetsWithGaps, 1,
            "a consumer's position skips offsets that have no record" + cite("6d.13")) {
  for (const Offset first : {0ULL, 5'000'000'000ULL}) {
    ConsumerFixture with_gap("a b", first);
    with_gap.expect_started({first, first + 2}, "a record is left out, and all keys are different");
    with_gap.finish(first + 2);
    with_gap.expect_position(first);
    with_gap.finish(first);
    with_gap.expect_position(first + 3);
  }
}

GRADED_TEST(Topics, ABusyKeyDelaysNoOther, 1,
            "a long queue of records with one key does not delay another key" + cite("6d.13")) {
  ConsumerFixture consumer(std::string(grading::large_count, '-') + "a");
  consumer.expect_started({10, 10 + grading::large_count},
                          "the last record has key a, and all the others have the empty key");
}

}  // namespace
}  // namespace octet::topics::grader
