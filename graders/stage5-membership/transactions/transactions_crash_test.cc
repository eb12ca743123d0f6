#include <algorithm>
#include <vector>

#include "graders/harness/world/cut.h"
#include "graders/stage5-membership/transactions/transactions.h"

/// Two-phase commit with crashes.
namespace octet::transactions::grader {
namespace {

using grading::fail;

/// Crashes a participant `delay` after the decision, cutting it off from its peers so that it has
/// to learn the outcome from the coordinator.
void crash_after_the_decision(World& world, Duration delay) {
  Transactions transactions(world, /*participants=*/3);
  const NodeId victim = transactions.participants()[1];
  for (int i = 0; i < 4; ++i) {
    world.slow_disk(victim, 40ms);  // slow, but several writes still fit in the timeout
    const std::uint64_t transaction = transactions.write("a");
    world.run_until([&] { return transactions.is_committed(transaction); },
                    transactions.liveness_bound());
    grading::cut(world, {victim}, transactions.others(victim));

    world.run_for(delay);
    world.crash(victim);
    world.slow_disk(victim, 500us);
    world.restart(victim);
    world.run_for(transactions.liveness_bound());
    world.heal();
    transactions.wait_until_decided();
    transactions.expect_committed(transaction, "all participants have voted yes");
  }
  transactions.expect_progress("a");
}

GRADED_TEST(TwoPhase, AYesVoteSurvivesACrash, 3,
            "a participant that has voted yes can still commit after a crash, even one in the "
            "middle of persisting the decision" +
                cite("5e.2")) {
  for (const Duration delay : {Duration(0ms), Duration(25ms)}) {
    simulate({.options = limited, .runs = 4}, crash_after_the_decision, delay);
  }
}

/// Commits two transactions without `late` learning the decisions from any node.
std::vector<std::uint64_t> decide_without(World& world, Transactions& transactions, NodeId late) {
  const std::vector<std::uint64_t> both = {transactions.write("a"), transactions.write("b")};
  for (const char* const key : {"a", "b"}) transactions.wait_until_locked(key, {late});
  world.cut_one_way(coordinator, late);
  grading::cut(world, {late}, transactions.others(late));
  const auto is_committed = [&](std::uint64_t one) { return transactions.is_committed(one); };
  world.run_until([&] { return std::ranges::all_of(both, is_committed); },
                  transactions.liveness_bound());
  return both;
}

void expect_both_committed(const Transactions& transactions,
                           const std::vector<std::uint64_t>& both) {
  for (const std::uint64_t transaction : both) {
    transactions.expect_committed(transaction, "all participants have voted yes");
  }
}

GRADED_TEST(TwoPhase, ADecisionSurvivesACrash, 3,
            "a coordinator that has told one participant to commit also tells the others, even "
            "after a crash" +
                cite("5e.2", "5e.6")) {
  simulate({.options = limited, .runs = 5}, [](World& world) {
    Transactions transactions(world, /*participants=*/3);
    const NodeId late = transactions.participants()[1];

    world.slow_disk(coordinator, 40ms);  // slow, but several writes still fit in the timeout
    const std::vector<std::uint64_t> both = decide_without(world, transactions, late);

    world.crash(coordinator);
    world.slow_disk(coordinator, 500us);
    world.restart(coordinator);
    world.heal_one_way(coordinator, late);
    world.run_for(transactions.liveness_bound());
    world.heal();

    transactions.wait_until_decided();
    expect_both_committed(transactions, both);
    transactions.expect_progress("a");
  });
}

GRADED_TEST(TwoPhase, ALateParticipantLearnsTheDecision, 3,
            "a participant learns an old decision, even if the coordinator has restarted since" +
                cite("5e.6")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Transactions transactions(world, /*participants=*/3);
    const NodeId late = transactions.participants()[1];
    const std::vector<std::uint64_t> both = decide_without(world, transactions, late);

    // The coordinator restarts repeatedly while `late` is down, and must remember both decisions.
    for (int i = 0; i < 3; ++i) {
      world.run_for(2s);
      world.crash(late);
      world.crash(coordinator);
      world.restart(coordinator);
    }
    transactions.write("c", transactions.others(late));  // completes while `both` remain open

    world.run_for(2s);
    world.crash(coordinator);
    world.restart(coordinator);
    world.heal_one_way(coordinator, late);
    world.restart(late);
    world.run_for(transactions.liveness_bound());
    world.heal();

    transactions.wait_until_decided();
    expect_both_committed(transactions, both);
    transactions.expect_progress("a");
  });
}

GRADED_TEST(TwoPhase, InDoubtParticipantsBlock, 3,
            "participants that have voted yes do not decide without the coordinator" +
                cite("5e.7")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Transactions transactions(world, /*participants=*/3);
    transactions.write("a");
    transactions.wait_until_locked("a", transactions.participants());

    // The coordinator decides, but crashes without having told anyone.
    for (const NodeId id : transactions.participants()) world.cut_one_way(coordinator, id);
    world.run_for(100ms);
    world.crash(coordinator);
    world.heal();
    world.run_for(60s);
    const NodeId restarted = transactions.participants()[1];
    world.crash(restarted).restart(restarted);

    for (const NodeId id : transactions.participants()) {
      if (transactions.is_locked(id, "a")) continue;
      fail("expected " + name(id) +
           " to wait for the coordinator with a locked key, because all have voted yes; the key is "
           "free" +
           cite("5e.4", "5e.7"));
    }

    world.restart(coordinator);
    transactions.wait_until_decided();
    transactions.expect_progress("a");
  });
}

GRADED_TEST(TwoPhase, Termination, 2,
            "a transaction ends even if a participant is down" + cite("5e.6")) {
  simulate({.options = limited}, [](World& world) {
    Transactions transactions(world, /*participants=*/3);
    for (const NodeId down : transactions.participants()) {
      world.crash(down);
      transactions.write("a");
      transactions.wait_until_decided();
      world.restart(down);
      transactions.expect_progress("a");
    }
  });
}

GRADED_TEST(TwoPhase, TerminationAfterACoordinatorCrash, 1,
            "open transactions end in time after the coordinator has restarted" + cite("5e.6")) {
  simulate({.options = slowest_network(2ms)}, [](World& world) {
    // Half of the timeout is left for disk writes.
    Transactions transactions(world, /*participants=*/2, /*three_phase=*/false, /*timeout=*/4ms);
    transactions.write("a");
    transactions.wait_until_locked("a", transactions.participants());
    world.crash(coordinator);
    world.restart(coordinator);
    world.crash(transactions.participants()[1]);
    transactions.write("b");
    transactions.wait_until_decided();
  });
}

GRADED_TEST(TwoPhase, AnUnchangedValueIsLocked, 1,
            "a yes vote survives a crash even if the write repeats the key's current value" +
                cite("5e.2", "5e.4")) {
  simulate({.options = limited}, [](World& world) {
    Transactions transactions(world, /*participants=*/2);
    const std::vector<NodeId>& both = transactions.participants();
    const std::string same = Transactions::value_of(transactions.expect_progress("a"));

    transactions.begin("a", {{both[0], "a", same}, {both[1], "a", same}});
    for (const NodeId id : both) world.cut_one_way(id, coordinator);
    transactions.wait_until_locked("a", both);

    world.run_for(20ms);
    world.crash(both[0]);
    world.restart(both[0]);
    EXPECT_TRUE(transactions.is_locked(both[0], "a"))
        << name(both[0]) << " has voted yes, but its key is free after a restart"
        << cite("5e.2", "5e.4");
  });
}

}  // namespace
}  // namespace octet::transactions::grader
