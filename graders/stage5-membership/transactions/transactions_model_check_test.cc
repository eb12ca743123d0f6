
#include "graders/harness/world/model_check.h"
#include "graders/stage5-membership/transactions/transactions.h"
#include "runtime/describe.h"
#include "runtime/type_erasure/erased_node.h"

/// Bounded model checking of all orders of events, with a crash after any effect.
namespace octet::transactions::grader {
namespace {

using model_checker::Snapshot;

const std::vector<NodeId> nodes = {coordinator, 4, 9};

Description check_agreement(const Snapshot& at) {
  std::optional<std::pair<NodeId, bool>> first;
  for (const NodeId id : at.nodes()) {
    for (const Output& output : at.outputs<Output>(id)) {
      const bool committed = std::get<Decided>(output).committed;
      if (!first) first = {id, committed};
      if (first->second == committed) continue;
      return describe("{} {} the transaction, and {} {} it (5e.1)", name(first->first),
                      committed ? "aborts" : "commits", name(id), committed ? "commits" : "aborts");
    }
  }
  return "";
}

bool have_all_decided(const Snapshot& at, bool committed) {
  return std::ranges::all_of(nodes, [&](NodeId id) {
    const auto& outputs = at.outputs<Output>(id);
    return !outputs.empty() && std::get<Decided>(outputs.back()).committed == committed;
  });
}

GRADED_TEST(TwoPhase, ModelCheck, 1,
            "no order of events with a crash, after any effect, leads to two decisions (5e.1, "
            "5e.2, 5e.7)") {
  const Config config{.coordinator = coordinator};
  const Begin transaction{1, {{4, "a", "value 1", {}}, {9, "a", "value 1", {}}}};
  model_checker::Model model{.nodes = nodes,
                             .make =
                                 [config](NodeId id) {
                                   return id == coordinator ? make_coordinator(config)
                                                            : make_participant(config);
                                 },
                             .inputs = {{coordinator, encode(Input(transaction))}},
                             .max_crashes = 1,
                             .max_copies = 1};
  model.invariant("all nodes decide the same", check_agreement);
  model.goal("all nodes commit", [](const Snapshot& at) { return have_all_decided(at, true); });
  const model_checker::Result result = grading::model_check(model, {.max_states = 100'000});
  EXPECT_TRUE(result.reached("all nodes commit") || !result.is_complete())
      << "no order of events leads to a commit: " << result.summary();
}

}  // namespace
}  // namespace octet::transactions::grader
