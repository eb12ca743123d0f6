#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/cap/register_pair.h"
#include "testing/random.h"

/// Tests that an earlier request, whose messages were delayed, duplicated or lost, cannot corrupt a
/// later one.
namespace octet::sockets::grader {
namespace {

using grading::log_step;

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
