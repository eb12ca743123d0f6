#include <algorithm>

#include "graders/harness/nemesis/swarm.h"
#include "graders/stage5-membership/transactions/transactions.h"

namespace octet::transactions::grader {
namespace {

void commit_with_faults(World& world, bool draws_workload) {
  Random random(world.seed(), "setup");
  const auto timeout = grading::one_of<Duration>(random, {30ms, 30ms, 50ms, 200ms});
  const auto size = grading::one_of<std::size_t>(random, {1, 2, 2, 2, 2, 3, 3, 3, 5});
  Transactions transactions(world, size, /*three_phase=*/false, timeout);
  // In half of the runs, the transaction numbers soon exceed 32 bits.
  transactions.skip_numbers(random.below(2) * 0xffff'fff0);

  grading::Nemesis nemesis = transactions.nemesis();
  nemesis.turns = 20;
  nemesis.groups = {{coordinator}};
  nemesis.is_quorum = [](const std::vector<NodeId>& nodes) {
    return nodes.size() > 1 && std::ranges::contains(nodes, coordinator);
  };

  const auto draw = grading::one_in(random, 3) ? grading::draw_swarm : grading::draw_busy_swarm;
  if (draws_workload) {
    transactions.run_drawn_workload(nemesis);
  } else {
    run_nemesis(world, nemesis, draw(nemesis, random));
  }

  const std::uint64_t messages = world.run_for(transactions.liveness_bound()).delivered();
  EXPECT_EQ(world.run_for(transactions.liveness_bound()).delivered(), messages)
      << "the nodes must eventually go quiet, but they are still sending messages long after all "
         "transactions have ended"
      << cite("5e.6");
}

GRADED_TEST(TwoPhase, RandomFaults, 3,
            "transactions take effect at all participants or at none, despite crashes, partitions "
            "and message loss" +
                cite("5e.1", "5e.2", "5e.3", "5e.4", "5e.5", "5e.6")) {
  grading::expect_marks({"a commit outlives its coordinator", "an abort outlives its coordinator"});
  simulate({.options = limited, .runs = 260}, commit_with_faults, /*draws_workload*/ false);
  simulate({.runs = 40}, commit_with_faults, /*draws_workload*/ true);
}

}  // namespace
}  // namespace octet::transactions::grader
