// Tests for part 1e, a replicated register that trades consistency against availability during a
// partition. Start with the scripted scenarios in this file, then see cap_interleavings_test.cc,
// which explores message orders exhaustively. Both use the fixture in register_pair.h.

#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/random.h"
#include "graders/stage1-sockets/cap/register_pair.h"

namespace octet::sockets::grader {
namespace {

using grading::log_step;

const Response not_available = {.available = false};
const Response write_ok = {.available = true};

Response read_ok(std::string value) {
  return {.available = true, .value = std::move(value)};
}

/// Returns options that make `side` a majority by itself.
RegisterPair::Options consistent_with_majority(Side side) {
  return {.choice = Choice::consistency,
          .left_votes = side == left ? 2u : 3u,
          .right_votes = side == left ? 1u : 4u};
}

/// Runs 60 sequential requests determined by the seed `script` and returns the responses.
std::vector<Response> answers_to_script(RegisterPair::Options options, std::uint64_t script) {
  Random random(script, "script");
  options.is_logged = false;
  RegisterPair pair(options);

  std::vector<Response> answers;
  std::string last;
  for (int i = 0; i < 60; ++i) {
    const Side at = random.below(2) == 0 ? left : right;
    if (random.below(2) == 0) {
      last = i % 4 == 3 ? "" : "value " + std::to_string(i);
      answers.push_back(pair.write(at, last));
      EXPECT_EQ(answers.back(), write_ok)
          << "a write at the " << name(at) << " without a partition";
    } else {
      answers.push_back(pair.read(at));
      EXPECT_EQ(answers.back(), read_ok(last)) << "a read at the " << name(at) << cite("1e.3");
    }
    if (testing::Test::HasFailure()) break;
  }
  return answers;
}

GRADED_TEST(Cap, OnlyAPartitionMakesTheChoicesDiffer, 2,
            "both choices give the same responses until there is a network partition" +
                cite("1e.3")) {
  const RegisterPair::Options available = {.choice = Choice::availability};
  log_step("60 reads and writes at both replicas, one after the other, nothing lost");
  const auto expected = answers_to_script(available, grading::seed());
  EXPECT_EQ(answers_to_script({}, grading::seed()), expected)
      << "without a partition, both choices must give the same responses" << cite("1e.3");
  EXPECT_EQ(answers_to_script(consistent_with_majority(left), grading::seed()), expected)
      << "without a partition, both choices must give the same responses" << cite("1e.3");
  EXPECT_EQ(answers_to_script(consistent_with_majority(right), grading::seed()), expected)
      << "without a partition, both choices must give the same responses" << cite("1e.3");
  EXPECT_EQ(answers_to_script({.choice = Choice::availability, .left_votes = 2}, grading::seed()),
            expected)
      << "without a partition, both choices must give the same responses" << cite("1e.3");

  for (const Side side : {left, right}) {
    for (const RegisterPair::Options& options : {available, RegisterPair::Options{}}) {
      RegisterPair pair(options);
      EXPECT_EQ(pair.write(side, "before"), write_ok)
          << "a write must succeed without a partition" << cite("1e.3");

      pair.cut();
      const bool stays_available = options.choice == Choice::availability;
      EXPECT_EQ(pair.read(other(side)), stays_available ? read_ok("before") : not_available)
          << "in a partition, a read succeeds only with availability" << cite("1e.1", "1e.2");
      EXPECT_EQ(pair.write(side, "during"), stays_available ? write_ok : not_available)
          << "in a partition, a write succeeds only with availability" << cite("1e.1", "1e.2");
      EXPECT_NE(pair.read(other(side)).value, "during")
          << "a write made during the partition must not be visible on the other side";
    }
  }
}

/// Runs concurrent requests whose messages are reordered and duplicated but never lost.
void expect_all_to_succeed(RegisterPair::Options options, Random& random) {
  RegisterPair pair(options);
  for (int i = 0; i < 5; ++i) {
    const Side at = random.below(2) == 0 ? left : right;
    pair.begin(at, random.below(3) > 0 ? std::optional(std::to_string(i)) : std::nullopt);
    for (std::uint64_t more = random.below(3); more > 0 && pair.in_flight() > 0; --more) {
      pair.deliver(random.below(pair.in_flight()));
    }
  }

  pair.deliver_shuffled(random);
  for (const Operation& each : pair.history()) {
    EXPECT_TRUE(each.has_succeeded())
        << "every message was delivered, so request " << each.request.number << " at the "
        << name(each.request.at) << " must succeed" << cite("1e.4");
  }
}

GRADED_TEST(Cap, ConcurrentRequestsSucceed, 1,
            "concurrent requests all succeed as long as no message is lost" + cite("1e.4")) {
  const RegisterPair::Options available = {.choice = Choice::availability};
  Random random(grading::seed(), "concurrent requests");
  for (int run = 0; run < 100 && !testing::Test::HasFailure(); ++run) {
    for (const auto& options : {available, {}, consistent_with_majority(left)}) {
      expect_all_to_succeed(options, random);
    }
  }
}

GRADED_TEST(Cap, OnlyTheMajorityIsAvailable, 3,
            "with consistency, a partitioned replica without a majority rejects reads and writes" +
                cite("1e.1")) {
  for (const Side majority : {left, right}) {
    const Side minority = other(majority);
    RegisterPair pair(consistent_with_majority(majority));
    EXPECT_EQ(pair.write(minority, "before"), write_ok)
        << "a write must succeed without a partition" << cite("1e.3");

    pair.cut();
    for (const std::string value : {"first", "second"}) {
      EXPECT_EQ(pair.write(majority, value), write_ok)
          << "a replica with a majority of the votes must accept writes";
      EXPECT_EQ(pair.read(majority), read_ok(value))
          << "a majority must return the last write" << cite("1e.1");
      EXPECT_EQ(pair.read(minority), not_available)
          << "a minority cannot know the newest value" << cite("1e.1");
      EXPECT_EQ(pair.write(minority, "refused " + value), not_available)
          << "a minority must reject writes" << cite("1e.1");
    }

    pair.heal();
    for (const Side side : {minority, majority, minority}) {
      EXPECT_TRUE(pair.read(side).available) << "reads must succeed once the partition has healed";
    }
    EXPECT_EQ(pair.write(minority, "after"), write_ok)
        << "a write must succeed without a partition" << cite("1e.3");
    for (const Side side : {majority, minority}) pair.read(side);
    EXPECT_TRUE(pair.is_linearizable()) << "each read must return the last write that was "
                                           "acknowledged, or a rejected one that took effect later"
                                        << cite("1e.1");
  }

  // With equal votes, neither side is a majority.
  RegisterPair tied({.left_votes = 2, .right_votes = 2});
  EXPECT_EQ(tied.write(left, "before"), write_ok)
      << "a write must succeed without a partition" << cite("1e.3");
  tied.cut();
  for (const Side side : {left, right}) {
    EXPECT_EQ(tied.read(side), not_available)
        << "half of the votes is not a majority" << cite("1e.1");
    EXPECT_EQ(tied.write(side, "refused"), not_available)
        << "a partitioned replica with only half of the votes must reject writes" << cite("1e.1");
  }
}

/// Writes on both sides of the partition and returns the write with the highest version.
Versioned write_on_both_sides(RegisterPair& pair, Random& random, int round) {
  for (const Side side : {left, right}) {
    // The first round produces equal counters, forcing a tie-break by writer ID.
    const std::uint64_t writes = round == 1 ? 1 : 1 + random.below(3);
    for (std::uint64_t i = 0; i < writes; ++i) {
      const Version before = pair.stored(side).version;
      // Even a write of an empty or unchanged value requires a new version.
      const std::string value =
          round > 5 ? "" : name(side) + (" " + std::to_string(round * 10 + int(i)));
      EXPECT_EQ(pair.write(side, value), write_ok)
          << "with availability both sides must accept writes";
      EXPECT_EQ(pair.read(side), read_ok(value)) << "a replica must return its own last write";
      EXPECT_LT(before, pair.stored(side).version)
          << "each write must have a newer version than the one before it";
    }
  }

  const Versioned one = pair.stored(left);
  const Versioned another = pair.stored(right);
  EXPECT_NE(one.version, another.version) << "two writes must not have the same version";
  return one.version < another.version ? another : one;
}

GRADED_TEST(
    Cap, BothSidesStayAvailableAndConverge, 2,
    "with availability, both sides respond during a partition and converge after exchange()" +
        cite("1e.2")) {
  Random random(grading::seed(), "partitions");
  for (const bool left_is_higher : {false, true}) {
    RegisterPair pair({.choice = Choice::availability,
                       .left_id = left_is_higher ? 9u : 2u,
                       .right_id = left_is_higher ? 4u : 5u});
    for (int round = 1; round <= 7; ++round) {
      pair.cut();
      const Versioned newest = write_on_both_sides(pair, random, round);
      if (round % 2 == 0) pair.exchange();  // still partitioned, so these messages are lost

      pair.heal();
      pair.exchange();
      pair.deliver_shuffled(random);
      for (const Side side : {left, right}) {
        ASSERT_EQ(pair.stored(side), newest)
            << "after the partition and exchange() the " << name(side)
            << " must hold the newest write" << cite("1e.2");
        EXPECT_EQ(pair.read(side), read_ok(newest.value))
            << "after exchange(), a read must return the newest write" << cite("1e.2");
      }
    }

    EXPECT_EQ(pair.write(left, "whole"), write_ok)
        << "a write must succeed without a partition" << cite("1e.3");
    EXPECT_EQ(pair.read(right), read_ok("whole"))
        << "a read must return the last write at the peer" << cite("1e.3");
  }
}

/// Cuts the link, dropping anything in flight, once `messages` messages of a write have been
/// delivered or the write has been acknowledged.
void expect_a_write_to_outlast_a_partition(Side side, int messages) {
  RegisterPair pair({.choice = Choice::availability, .left_votes = 2});  // votes are irrelevant
  EXPECT_EQ(pair.write(other(side), "old"), write_ok)
      << "a write must succeed without a partition" << cite("1e.3");

  const Request write = pair.begin(side, "new");
  for (int i = 0; i < messages && !pair.answer(write); ++i) {
    ASSERT_GT(pair.in_flight(), 0U) << "every message was delivered, so the write must be answered";
    pair.deliver(0);
  }

  const bool was_acknowledged = pair.answer(write).has_value();
  pair.drop_all();
  pair.cut();
  if (was_acknowledged) {
    EXPECT_EQ(pair.read(other(side)), read_ok("new"))
        << "the write was acknowledged before the partition, so both copies must include it";
  } else {
    pair.report_timeout(write);
  }

  EXPECT_EQ(pair.answer(write), write_ok) << "with availability a replica accepts every write";
  EXPECT_EQ(pair.read(side), read_ok("new")) << "a replica must return its own last write";
}

GRADED_TEST(Cap, WritesOutlastAPartition, 1,
            "with availability, a write survives a partition that starts at any point during it" +
                cite("1e.2")) {
  for (const Side side : {left, right}) {
    constexpr int until_acknowledged = 100;  // more messages than any write needs
    for (const int messages : {0, 1, 2, 3, 4, until_acknowledged}) {
      expect_a_write_to_outlast_a_partition(side, messages);
    }
  }
}

/// Heals the partition while a read is pending on each side.
GRADED_TEST(Cap, ExchangeWhileRequestsWait, 1,
            "exchange() makes the replicas converge even while requests are pending" +
                cite("1e.2")) {
  for (const Side newer : {left, right}) {
    RegisterPair pair({.choice = Choice::availability});
    pair.cut();
    EXPECT_EQ(pair.write(newer, "new"), write_ok)
        << "with availability, each side accepts writes" << cite("1e.2");
    for (const Side side : {left, right}) pair.begin(side);

    pair.heal();
    pair.exchange();
    pair.deliver_all();
    EXPECT_EQ(pair.stored(other(newer)).value, "new")
        << "after exchange() both must hold the newest version, even while requests wait"
        << cite("1e.2");
  }
}

GRADED_TEST(Cap, StaleMessagesAreIgnored, 1,
            "a late message is not mistaken for the response to another request" +
                cite("1e.1", "1e.5")) {
  const Side majority = right;
  const Side minority = left;
  RegisterPair pair(consistent_with_majority(majority));
  EXPECT_EQ(pair.write(minority, "old"), write_ok)
      << "a write must succeed without a partition" << cite("1e.3");

  // 1. The minority's read times out while the QueryReply carrying "old" is still in flight.
  const Request slow = pair.begin(minority);
  ASSERT_GT(pair.in_flight(), 0U) << "a minority must ask its peer before it answers";
  pair.deliver(0);
  ASSERT_GT(pair.in_flight(), 0U) << "a replica must answer Query at once";
  log_step("the peer's answer to request " + std::to_string(slow.number) + " is delayed");
  pair.report_timeout(slow);
  EXPECT_EQ(*pair.answer(slow), not_available)
      << "a minority must reject the request when its peer times out" << cite("1e.1", "1e.5");

  pair.cut();
  // 2. The majority overwrites the value without the minority's knowledge.
  EXPECT_EQ(pair.write(majority, "new"), write_ok)
      << "a replica with a majority of the votes must accept writes" << cite("1e.1");
  pair.heal();

  // 3. The stale QueryReply arrives during a second read, which must not use it.
  const Request next = pair.begin(minority);
  pair.deliver_duplicate(0);
  EXPECT_FALSE(pair.answer(next)) << "only the late answer to request " << slow.number
                                  << " has arrived";
  pair.deliver_all();
  ASSERT_TRUE(pair.answer(next)) << "every message was delivered, so the request must be answered";
  EXPECT_EQ(*pair.answer(next), read_ok("new"))
      << "a read must return the last write, not a late answer" << cite("1e.1", "1e.5");

  log_step("late timeouts are reported, then messages are reordered and duplicated");
  pair.report_timeout(next);
  pair.report_timeout(slow);

  Random random(grading::seed(), "doubled");
  for (int i = 0; i < 10; ++i) {
    const Request write = pair.begin(minority, "write " + std::to_string(i));
    const Request read = pair.begin(majority);
    pair.deliver_shuffled(random);
    ASSERT_TRUE(pair.answer(write) && pair.answer(read))
        << "every message was delivered, so both requests must be answered";
    EXPECT_EQ(pair.read(majority), read_ok("write " + std::to_string(i)))
        << "a read must return the last write" << cite("1e.1");
  }
}

/// Reorders and duplicates a write's messages so that some arrive after a newer write.
void expect_the_newer_write_to_stay(Random& random) {
  RegisterPair pair(consistent_with_majority(left));
  const Request older = pair.begin(right, "older");
  while (!pair.answer(older)) {
    ASSERT_GT(pair.in_flight(), 0U) << "every message was delivered, so the write must be answered";
    const std::size_t next = random.below(pair.in_flight());
    if (random.below(2) == 0) {
      pair.deliver_duplicate(next);
    } else {
      pair.deliver(next);
    }
  }

  pair.cut();
  EXPECT_EQ(pair.write(left, "newer"), write_ok)
      << "a replica with a majority of the votes must accept writes" << cite("1e.1");

  pair.heal();
  pair.deliver_all();
  EXPECT_EQ(pair.read(left), read_ok("newer"))
      << "late messages of the older write must not undo the newer one" << cite("1e.1");
}

GRADED_TEST(Cap, DuplicatesUndoNoNewerWrite, 1,
            "duplicated and delayed messages of an older write do not undo a newer one" +
                cite("1e.1")) {
  Random random(grading::seed(), "duplicates");
  for (int run = 0; run < 100 && !testing::Test::HasFailure(); ++run) {
    expect_the_newer_write_to_stay(random);
  }
}

/// Delays the QueryReply to a first read until the value has changed, then delivers it during a
/// second read.
GRADED_TEST(Cap, AReplyMatchesOnlyItsQuery, 1,
            "a QueryReply completes only the request that it belongs to" + cite("1e.5")) {
  for (const bool descending_ids : {false, true}) {
    RegisterPair pair({.left_votes = 2, .descending_ids = descending_ids});
    pair.begin(right);
    if (pair.in_flight() > 0) pair.deliver(0);

    pair.cut();
    EXPECT_EQ(pair.write(left, "new"), write_ok)
        << "a replica with a majority of the votes must accept writes" << cite("1e.1");
    pair.heal();
    EXPECT_EQ(pair.read(right), read_ok("new"))
        << "the second read must ignore the stale QueryReply to the first read";
  }
}

/// Delivers only the first `messages` messages of a write, which can leave the value stored at the
/// peer but not at the originating replica.
void expect_a_write_to_replace_a_partial_one(Side side, int messages) {
  RegisterPair pair({});
  const Request partial = pair.begin(other(side), "half");
  for (int i = 0; i < messages && pair.in_flight() > 0; ++i) pair.deliver(0);
  pair.drop_all();
  pair.report_timeout(partial);

  pair.read(side);
  EXPECT_EQ(pair.write(side, "whole"), write_ok)
      << "a write must succeed without a partition" << cite("1e.3");
  pair.read(side);
  EXPECT_TRUE(pair.is_linearizable())
      << "once clients have read a value, a later write must replace that value"
      << cite("1e.1", "1e.4");
}

GRADED_TEST(Cap, AWriteReplacesAPartialOne, 1,
            "a write supersedes an earlier one that reached only one replica" +
                cite("1e.1", "1e.4")) {
  for (const Side side : {left, right}) {
    for (const int messages : {1, 2, 3, 4}) expect_a_write_to_replace_a_partial_one(side, messages);
  }
}

}  // namespace
}  // namespace octet::sockets::grader
