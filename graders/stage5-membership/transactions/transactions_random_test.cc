#include "graders/harness/random.h"
#include "graders/stage5-membership/transactions/transactions.h"

namespace octet::transactions::grader {
namespace {

/// Begins a transaction at random participants every 50 ms. Half of them write the same key.
void keep_writing(World& world, Transactions& transactions, Duration until) {
  grading::Random random(world.seed(), "transactions");
  for (Duration at{}; at < until; at += 50ms) {
    std::vector<NodeId> participants = transactions.participants();
    if (random.below(2) == 0) participants.pop_back();
    const std::string key = random.below(2) == 0 ? "a" : "only " + std::to_string(at / 50ms);
    world.at(at, [&transactions, key, participants] { transactions.write(key, participants); });
  }
}

/// The network still loses messages, so a transaction may abort.
void expect_a_commit(Transactions& transactions) {
  for (int i = 0; i < 20; ++i) {
    const std::uint64_t transaction = transactions.write("a");
    transactions.wait_until_decided();
    if (transactions.is_committed(transaction)) return;
  }
  grading::fail("all nodes are up and connected, but 20 transactions in a row have aborted (5e.1)");
}

GRADED_TEST(TwoPhase, RandomFaults, 1,
            "transactions take effect at all participants or at none, despite crashes, partitions "
            "and message loss (5e.1 to 5e.6)") {
  const sim::RandomFaults schedule{.nodes = {coordinator, 41, 4, 9},
                                   .end = 20s,
                                   .crashes = 8,
                                   .handler_crashes = 8,
                                   .pauses = 3,
                                   .cuts = 4,
                                   .partitions = 2,
                                   .slow_disks = 3};
  const sim::WorldOptions unreliable{.network = {.loss = 1_percent,
                                                 .duplication = 10_percent,
                                                 .long_delay = 1_percent,
                                                 .max_delay = 3s},
                                     .max_events = 500'000};
  std::size_t committed = 0;
  simulate({.options = unreliable, .faults = schedule, .runs = 5}, [&](World& world) {
    Transactions transactions(world, 3);
    keep_writing(world, transactions, 20s);
    world.run_for(24s);
    transactions.expect_atomic_outcomes();
    expect_a_commit(transactions);
    committed += transactions.count_committed();
  });
  EXPECT_GT(committed, 100U) << "too few transactions committed for this test to prove much";
}

}  // namespace
}  // namespace octet::transactions::grader
