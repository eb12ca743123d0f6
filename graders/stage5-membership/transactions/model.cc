#include "graders/stage5-membership/transactions/model.h"

#include <algorithm>

#include "graders/harness/world/models.h"
#include "graders/stage5-membership/transactions/transactions.h"
#include "runtime/describe.h"

namespace octet::transactions::grader {
namespace {

using model_checker::Snapshot;

Violation check_agreement(const Snapshot& at) {
  std::optional<std::pair<NodeId, bool>> first;
  for (const NodeId id : at.nodes()) {
    for (const Output& output : at.outputs<Output>(id)) {
      const bool committed = std::get<Decided>(output).committed;
      if (!first) first = {id, committed};
      if (first->second == committed) continue;
      return describe("{} {} the transaction, and {} {} it", name(first->first),
                      committed ? "aborts" : "commits", name(id),
                      committed ? "commits" : "aborts") +
             cite("5e.1");
    }
  }
  return "";
}

bool has_told(const Snapshot& at, NodeId id, bool committed) {
  return std::ranges::contains(at.outputs<Output>(id), Output(Decided{1, committed}));
}

bool is_split(const Snapshot& at) {
  return (has_told(at, 4, /*committed=*/true) && has_told(at, 9, /*committed=*/false)) ||
         (has_told(at, 4, /*committed=*/false) && has_told(at, 9, /*committed=*/true));
}

bool is_blocked_after_an_abort(const Snapshot& at) {
  if (at.is_up(coordinator) || !has_told(at, coordinator, /*committed=*/false)) return false;
  return std::ranges::all_of(at.nodes(), [&](NodeId id) {
    return id == coordinator || (at.is_up(id) && !at.view<ParticipantView>(id)->locked.empty());
  });
}

/// Models Ann's booking, limited to the first `participants` writes.
model_checker::Model booking(std::size_t participants, bool three_phase = false) {
  std::vector<Write> writes = {{4, "seat", "Ann"}, {9, "voucher", "used"}, {41, "drink", "tea"}};
  writes.resize(participants);
  model_checker::Model model = one_transaction(writes, three_phase);
  model.max_duplicates = 1;
  model.goal("one participant has committed, and the other has aborted" + cite("5e.1").text(),
             is_split);
  return model.goal("all have voted yes on an aborted transaction, and none of them knows it",
                    is_blocked_after_an_abort);
}

const grading::NamedModel two_participants(
    "5e", "two",
    "Coordinator 30 books a seat at node 4 and uses a voucher at node 9. Crash it just before and "
    "just after its decision, and see what the participants learn when it is back.",
    [] { return booking(/*participants=*/2); });

const grading::NamedModel three_participants(
    "5e", "three",
    "Coordinator 30 runs a transaction with three participants. Let its decision reach only one of "
    "them, and crash it. Do the others have to wait?",
    [] { return booking(/*participants=*/3); });

const grading::NamedModel three_phases(
    "5e", "precommit",
    "Three-phase commit: crash coordinator 30, and let the participants decide. No invariant is "
    "checked, because late or lost messages can split even a correct solution. Try that, too.",
    [] { return booking(/*participants=*/2, /*three_phase=*/true); });

}  // namespace

model_checker::Model one_transaction(const std::vector<Write>& writes, bool three_phase) {
  const Config config{.coordinator = coordinator, .three_phase = three_phase};
  const auto make = [config](NodeId id) {
    return id == coordinator ? make_coordinator(config) : make_participant(config);
  };
  model_checker::Model model{.nodes = {coordinator},
                             .make = make,
                             .inputs = {{coordinator, encode(Input(Begin{1, writes}))}},
                             .max_crashes = 1,
                             .max_copies = 1};
  for (const Write& write : writes) model.nodes.push_back(write.participant);
  if (!three_phase) model.invariant("all nodes decide the same", check_agreement);
  return model;
}

}  // namespace octet::transactions::grader
