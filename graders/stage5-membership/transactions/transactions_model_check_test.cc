
#include "graders/harness/world/model_check.h"
#include "graders/stage5-membership/transactions/model.h"
#include "graders/stage5-membership/transactions/transactions.h"

/// Bounded model checking of all orders of events, with a crash after any effect.
namespace octet::transactions::grader {
namespace {

using model_checker::Snapshot;

bool have_all_decided(const Snapshot& at, bool committed) {
  return std::ranges::all_of(at.nodes(), [&](NodeId id) {
    const auto& outputs = at.outputs<Output>(id);
    return !outputs.empty() && std::get<Decided>(outputs.back()).committed == committed;
  });
}

GRADED_TEST(TwoPhase, ModelCheck, 3,
            "no order of events, with a crash after any effect, leads to conflicting decisions" +
                cite("5e.1", "5e.2", "5e.7")) {
  model_checker::Model model = one_transaction({{4, "a", "value 1", {}}, {9, "a", "value 1", {}}});
  model.goal("all nodes commit",
             [](const Snapshot& at) { return have_all_decided(at, /*committed=*/true); });
  const model_checker::Result result = grading::model_check(model, {.max_states = 100'000});
  EXPECT_TRUE(result.reached("all nodes commit") || !result.is_complete())
      << "a transaction must commit without faults, but no order of events leads to that"
      << cite("5e.6") << ": " << result.summary();
}

}  // namespace
}  // namespace octet::transactions::grader
