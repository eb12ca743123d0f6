#include <functional>

#include "graders/stage5-membership/transactions/transactions.h"

/// Tests for three-phase commit, which assumes timely messages and no network partitions.
namespace octet::transactions::grader {
namespace {

/// Crashes a node in mid-broadcast by dropping its in-flight messages to `unreached`.
void crash_while_sending(World& world, NodeId id, const std::vector<NodeId>& unreached) {
  for (const NodeId other : unreached) world.cut_one_way(id, other);
  world.crash(id);
}

/// Runs a scenario for every combination of a coordinator crash time and a subset of the three
/// participants that miss the coordinator's last messages.
void after_every_crash(
    const std::function<void(World&, Transactions&, std::uint64_t)>& run_scenario) {
  // With 4 ms steps and a latency of at least 5 ms, we catch every message in flight.
  const sim::WorldOptions low_jitter = {.network = {.min_latency = 5ms, .max_latency = 8ms},
                                        .max_events = limited.max_events};
  for (Duration moment{}; moment < 50ms; moment += 4ms) {
    for (unsigned unreached = 0; unreached < 8; ++unreached) {
      simulate({.options = low_jitter}, [&](World& world) {
        Transactions transactions(world, /*participants=*/3, /*three_phase=*/true);
        transactions.expect_progress("a");
        const std::uint64_t transaction = transactions.write("b");
        world.run_for(moment);

        std::vector<NodeId> missed;
        for (unsigned i = 0; i < 3; ++i) {
          if ((unreached & (1U << i)) != 0) missed.push_back(transactions.participants()[i]);
        }
        crash_while_sending(world, coordinator, missed);
        run_scenario(world, transactions, transaction);
      });
    }
  }
}

GRADED_TEST(ThreePhase, TerminationWithoutTheCoordinator, 2,
            "whenever the coordinator crashes, the participants reach a decision without it" +
                cite("5e.8")) {
  after_every_crash([](World&, Transactions& transactions, std::uint64_t) {
    transactions.expect_atomic_outcomes();
  });
}

/// Crashes every node except one of five participants after all have voted.
void leave_one_participant(World& world, Duration timeout, std::size_t survivor) {
  Transactions transactions(world, /*participants=*/5, /*three_phase=*/true, timeout);
  transactions.expect_progress("a");
  transactions.write("b");
  transactions.wait_until_locked("b", transactions.participants());
  for (const NodeId id : transactions.others(transactions.participants()[survivor]))
    world.crash(id);
  world.crash(coordinator);
  transactions.wait_until_decided();
}

GRADED_TEST(ThreePhase, TheLastSurvivorDecides, 1,
            "a participant reaches a decision even if all other nodes have crashed" +
                cite("5e.8")) {
  for (const Duration timeout : {20ms, 7'000ms}) {
    for (const std::size_t survivor : {0U, 1U}) {
      simulate({.options = slowest_network(timeout)}, leave_one_participant, timeout, survivor);
    }
  }
}

/// Returns a nemesis that crashes and restarts all nodes except the first participant.
grading::Nemesis crashing_nemesis(Transactions& transactions) {
  using enum grading::FaultKind;
  grading::Nemesis nemesis = transactions.nemesis();
  nemesis.faults = {crash, crash_in_handler, clock_jump};
  nemesis.has_silences = false;  // live nodes must respond within `timeout` (5e.8)
  nemesis.may_crash = [&](NodeId id) { return id != transactions.participants().front(); };
  return nemesis;
}

void crash_at_random(World& world, bool coordinator_restarts) {
  Random random(world.seed(), "setup");
  Transactions transactions(world, 2 + random.below(3), /*three_phase=*/true);
  const std::vector<NodeId>& all = transactions.participants();

  grading::Nemesis nemesis = crashing_nemesis(transactions);
  if (coordinator_restarts) {
    run_nemesis(world, nemesis);
    return;
  }

  world.at(random.below(1'000) * 1ms, [&] { crash_while_sending(world, coordinator, {all[1]}); });
  nemesis.nodes = all;
  nemesis.turns = 10;
  nemesis.expect_progress = {};
  run_nemesis(world, nemesis);
  world.run_for(1s);
  transactions.expect_atomic_outcomes();
}

GRADED_TEST(ThreePhase, RandomCrashesWithoutTheCoordinator, 1,
            "participants that crash and restart at random agree while the coordinator stays down" +
                cite("5e.8")) {
  simulate({.options = slow_network(1ms), .runs = 200}, crash_at_random,
           /*coordinator_restarts*/ false);
  simulate({.options = slow_network(90ms), .runs = 30}, crash_at_random,
           /*coordinator_restarts*/ false);
}

GRADED_TEST(ThreePhase, TheFirstToDecideCrashes, 2,
            "if a participant crashes right after deciding, the others reach the same decision" +
                cite("5e.8")) {
  after_every_crash([](World& world, Transactions& transactions, std::uint64_t transaction) {
    const std::vector<NodeId>& all = transactions.participants();
    const auto has_decided = [&](NodeId id) { return transactions.has_decided(id, transaction); };
    world.run_until([&] { return std::ranges::any_of(all, has_decided); },
                    transactions.liveness_bound());

    for (const NodeId id : all) {
      if (has_decided(id)) crash_while_sending(world, id, transactions.others(id));
    }
    transactions.wait_until_decided();

    world.heal();
    for (const NodeId id : world.ids()) world.restart(id);
    transactions.expect_atomic_outcomes();
    transactions.expect_progress("a");
  });
}

GRADED_TEST(ThreePhase, TheCoordinatorRestarts, 1,
            "a coordinator that restarts during a transaction never contradicts the participants" +
                cite("5e.8")) {
  after_every_crash([](World& world, Transactions& transactions, std::uint64_t) {
    world.run_for(50ms);
    world.heal();
    world.restart(coordinator);
    transactions.expect_atomic_outcomes();
    transactions.expect_progress("a");
  });
}

GRADED_TEST(
    ThreePhase, AParticipantRestarts, 1,
    "the others decide without a crashed participant, which learns the decision after its restart" +
        cite("5e.8")) {
  for (Duration moment{}; moment < 50ms; moment += 2ms) {
    simulate({.options = limited}, [=](World& world) {
      Transactions transactions(world, /*participants=*/3, /*three_phase=*/true);
      transactions.expect_progress("a");
      transactions.write("b");
      const NodeId down = transactions.participants()[1];

      world.run_for(moment);
      world.crash(down);
      transactions.wait_until_decided();  // without the crashed participant
      world.restart(down);
      transactions.expect_atomic_outcomes();
    });
  }
}

void restart_the_only_one_ahead(World& world, std::size_t which, std::size_t down) {
  Transactions transactions(world, /*participants=*/3, /*three_phase=*/true);
  const NodeId ahead = transactions.participants()[which];
  transactions.write("a");
  transactions.wait_until_locked("a", transactions.participants());

  // 1. The precommit reaches just `ahead`, which then crashes along with the coordinator.
  for (const NodeId id : transactions.others(ahead)) world.cut_one_way(coordinator, id);
  world.run_for(30ms);
  world.crash(coordinator);
  world.crash(ahead);

  // 2. The other two participants decide.
  transactions.wait_until_decided();
  const NodeId last = transactions.others(ahead)[down];

  // 3. `ahead` restarts and has to adopt the decision from the single survivor.
  world.crash(last);
  world.restart(ahead);
  transactions.wait_until_decided();
  world.restart(last);
  transactions.expect_atomic_outcomes();
}

GRADED_TEST(
    ThreePhase, TheOnlyPrecommittedParticipantRestarts, 1,
    "a participant that was precommitted before its crash adopts the decision of the others" +
        cite("5e.8")) {
  for (const std::size_t which : {0U, 1U, 2U}) {
    for (const std::size_t down : {0U, 1U}) {
      simulate({.options = limited}, restart_the_only_one_ahead, which, down);
    }
  }
}

/// Crashes the coordinator after it commits but before any participant finds out, and
/// simultaneously restarts all participants except one.
void restart_after_the_commit(World& world, std::size_t survivor) {
  Transactions transactions(world, /*participants=*/3, /*three_phase=*/true);
  const std::vector<NodeId>& all = transactions.participants();
  const std::uint64_t transaction = transactions.write("a");
  world.run_until([&] { return transactions.is_committed(transaction); },
                  transactions.liveness_bound());

  crash_while_sending(world, coordinator, all);
  for (const NodeId id : transactions.others(all[survivor])) world.crash(id).restart(id);
  transactions.wait_until_decided();
  transactions.expect_committed(transaction, "all participants have voted yes");
}

GRADED_TEST(ThreePhase, ParticipantsRestartAfterTheCommit, 1,
            "restarted participants never abort a transaction that the coordinator has committed" +
                cite("5e.8")) {
  for (const std::size_t survivor : {0U, 1U, 2U}) {
    simulate({.options = limited}, restart_after_the_commit, survivor);
  }
}

/// Crashes the coordinator just after it commits the second of two transactions. By varying
/// `earlier`, we make the first transaction finish during different phases of the second.
void restart_with_two(World& world, Duration earlier, Duration down) {
  Transactions transactions(world, /*participants=*/2, /*three_phase=*/true);
  transactions.write("a");
  world.run_for(earlier);
  const std::uint64_t second = transactions.write("b");
  world.run_until([&] { return transactions.is_committed(second); }, transactions.liveness_bound());

  crash_while_sending(world, coordinator, transactions.participants());
  world.run_for(down);
  world.heal();
  world.restart(coordinator);
  transactions.expect_atomic_outcomes();
}

GRADED_TEST(ThreePhase, TwoOpenTransactions, 1,
            "the end of one transaction does not make a node forget that another is precommitted" +
                cite("5e.8")) {
  for (Duration earlier{}; earlier < 280ms; earlier += 35ms) {
    for (const Duration down : {50ms, 5'000ms}) {
      simulate({.options = slowest_network(90ms)}, restart_with_two, earlier, down);
    }
  }
}

GRADED_TEST(ThreePhase, RestartedNodesLearnTheDecision, 1,
            "nodes that crash and restart at random all follow the same decision" + cite("5e.8")) {
  grading::expect_marks({"a commit outlives its coordinator", "an abort outlives its coordinator"});
  for (const sim::WorldOptions& options : {limited, slow_network(1ms)})
    simulate({.options = options, .runs = 50}, crash_at_random, /*coordinator_restarts*/ true);
  simulate({.runs = 12}, [](World& world) {
    Transactions transactions(world, /*participants=*/3, /*three_phase=*/true);
    transactions.run_drawn_workload(crashing_nemesis(transactions));
  });
}

}  // namespace
}  // namespace octet::transactions::grader
