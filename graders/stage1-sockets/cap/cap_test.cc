// Tests for part 1e, a replicated register that trades consistency against availability during a
// partition. Start with the scripted scenarios in this file, then see cap_delays_test.cc for late
// messages and cap_interleavings_test.cc, which explores message orders exhaustively. All of them
// use the fixture in register_pair.h.

#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/cap/register_pair.h"
#include "testing/random.h"

namespace octet::sockets::grader {
namespace {

using grading::log_step;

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

}  // namespace
}  // namespace octet::sockets::grader
