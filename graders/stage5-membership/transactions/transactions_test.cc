// Part 5e: a transaction takes effect at all nodes or at none. Start with this file, which tests
// basic two-phase commit, and continue with crashes (transactions_crash_test.cc) and three-phase
// commit (transactions_three_phase_test.cc). The other files use random faults and model checking.

#include "graders/stage5-membership/transactions/transactions.h"

#include "graders/harness/large_count.h"

namespace octet::transactions::grader {
namespace {

using grading::fail;

GRADED_TEST(TwoPhase, AllVoteYes, 3,
            "a transaction commits at all of its participants when they all vote yes" +
                cite("5e.1", "5e.6")) {
  for (const std::size_t size : {1U, 2U, 5U}) {
    simulate({.options = limited, .runs = 3}, [=](World& world) {
      Transactions transactions(world, size);
      for (const char* const key : {"a", "b", "a", ""}) transactions.expect_progress(key);

      const std::uint64_t one = transactions.write("a");
      transactions.skip_numbers(0xffff'ffff);  // both numbers share their lower 32 bits
      const std::uint64_t other = transactions.write("ab");
      transactions.wait_until_decided();
      const std::string why = "the open transactions write different keys";
      transactions.expect_committed(one, why);
      transactions.expect_committed(other, why);
    });
  }
}

GRADED_TEST(TwoPhase, ASlowNetwork, 1,
            "a transaction commits as long as each vote arrives within `timeout`" + cite("5e.6")) {
  for (const Duration timeout : {200ms, 7'000ms}) {
    simulate({.options = slowest_network(timeout)}, [=](World& world) {
      Transactions(world, /*participants=*/3, /*three_phase=*/false, timeout).expect_progress("a");
    });
  }
}

/// The 80 ms delay is within the timeout, but long enough for the second transaction to finish
/// first.
GRADED_TEST(TwoPhase, ARequestIsOvertaken, 1,
            "a transaction commits even if a later one overtakes its request for a vote" +
                cite("5e.3", "5e.6")) {
  simulate({.options = limited}, [](World& world) {
    Transactions transactions(world, /*participants=*/1);
    const std::string value = Transactions::value_of(1);
    world.delay(
        [=](const sim::Envelope& sent) { return sent.bytes.find(value) != std::string::npos; },
        80ms);
    const std::uint64_t first = transactions.write("a");
    transactions.write("a");
    transactions.wait_until_decided();
    transactions.expect_committed(first, "its request has arrived in time, and the key was free");
  });
}

GRADED_TEST(TwoPhase, OneVotesNo, 3,
            "a transaction has no effect when one participant votes no" + cite("5e.1", "5e.3")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Transactions transactions(world, /*participants=*/3);
    for (const NodeId no_voter : transactions.participants()) {
      // A key that was never written matches only the empty value.
      const std::uint64_t early =
          transactions.write_if("new at " + name(no_voter), no_voter, "a value");
      transactions.wait_until_decided();
      transactions.expect_aborted(early, "the key was never written");

      const std::uint64_t first = transactions.write_if("new at " + name(no_voter), no_voter, "");
      transactions.wait_until_decided();
      transactions.expect_committed(first, "a key that was never written has the empty value");

      // A written key matches only its exact value.
      const std::uint64_t last = transactions.expect_progress("a");
      const Description why = name(no_voter) + " does not have the expected value";
      for (const std::string& wrong_value :
           {std::string(), std::string("value"), Transactions::value_of(last + 1)}) {
        const std::uint64_t refused = transactions.write_if("a", no_voter, wrong_value);
        transactions.wait_until_decided();
        transactions.expect_aborted(refused, why);
      }

      const std::uint64_t next = transactions.write_if("a", no_voter, Transactions::value_of(last));
      transactions.wait_until_decided();
      transactions.expect_committed(next, name(no_voter) + " has the expected value");

      // The condition counts even if the write would change nothing.
      const std::uint64_t same =
          transactions.begin("a", {{no_voter, "a", Transactions::value_of(next), "old"}});
      transactions.wait_until_decided();
      transactions.expect_aborted(same, why);
    }
  });
}

GRADED_TEST(TwoPhase, NoDirtyReads, 3,
            "a write that awaits its decision is invisible and keeps its key locked" +
                cite("5e.3", "5e.4")) {
  simulate({.options = limited, .runs = 5}, [](World& world) {
    Transactions transactions(world, /*participants=*/3);
    const std::uint64_t old = transactions.expect_progress("a");
    const NodeId silent = transactions.participants()[0];
    const std::vector<NodeId> others = transactions.others(silent);

    // 1. One vote is lost, which leaves two transactions in doubt at the other participants.
    world.cut_one_way(silent, coordinator);
    const std::uint64_t in_doubt = transactions.write("a");
    transactions.write("b");
    for (const char* const key : {"a", "b"}) transactions.wait_until_locked(key, others);

    for (const NodeId id : others) {
      EXPECT_TRUE(transactions.is_locked(id, "a") && transactions.is_locked(id, "b"))
          << name(id) << " must show the keys of both open transactions in View::locked"
          << cite("5e.4");
      EXPECT_EQ(transactions.value(id, "a"), Transactions::value_of(old))
          << name(id) << " shows the value of transaction " << in_doubt << ", although the vote of "
          << name(silent) << " is missing" << cite("5e.4");
    }

    // 2. A rival for the same key is rejected without disturbing the lock.
    const std::uint64_t refused = transactions.write("a", {others[0]});
    world.run_for(100ms);  // the coordinator still waits for the missing vote
    EXPECT_TRUE(transactions.is_locked(others[0], "a"))
        << name(others[0]) << " must keep the lock of transaction " << in_doubt
        << ", even after rejecting another one" << cite("5e.4");

    transactions.wait_until_decided();
    transactions.expect_aborted(refused, name(others[0]) + " had locked the key");

    // 3. In the end, everyone who voted yes learns the outcome.
    world.heal();
    transactions.wait_until_decided();
    for (const NodeId id : others) {
      EXPECT_TRUE(transactions.has_decided(id, in_doubt))
          << name(id) << " has voted yes for transaction " << in_doubt
          << ", so it must tell its application the outcome" << cite("5e.6");
    }
    transactions.expect_progress("a");
  });
}

/// Redelivers rejected requests after the key is free and `later` other transactions have finished.
void repeat_a_refused_request(World& world, bool restarts, int later) {
  Transactions transactions(world, restarts ? 2 : 1);
  const NodeId voter = transactions.participants().front();

  world.duplicate([](const sim::Envelope&) { return true; }, 3s + later * 5ms);
  world.delay([](const sim::Envelope& message) { return message.to == coordinator; }, 50ms);
  transactions.write("a");
  transactions.wait_until_locked("a", transactions.participants());

  const auto refused = {transactions.write("a"), transactions.write_if("a", voter, "")};
  transactions.wait_until_decided();
  for (const std::uint64_t each : refused) transactions.expect_aborted(each, "the key was locked");

  world.heal();
  for (int i = 0; i < later; ++i) {
    transactions.write("b");
    world.run_for(5ms);
  }

  if (restarts) {
    world.crash(voter).restart(voter);
    world.run_for(10ms);
    world.crash(voter).restart(voter);
  }
  if (!world.run_until([&] { return transactions.is_locked(voter, "a"); }, 10s)) return;
  fail(name(voter) + " has voted before, but locks the key when the request arrives again" +
       cite("5e.5"));
}

GRADED_TEST(TwoPhase, DuplicatedMessages, 3,
            "a duplicate of a rejected request does not lock its key" + cite("5e.5")) {
  for (const bool restarts : {false, true}) {
    simulate({.options = limited, .runs = 2}, repeat_a_refused_request, restarts, /*later=*/0);
  }
  grading::simulate_untraced(limited, [](World& world) {
    repeat_a_refused_request(world, /*restarts=*/false, grading::large_count);
  });
}

}  // namespace
}  // namespace octet::transactions::grader
