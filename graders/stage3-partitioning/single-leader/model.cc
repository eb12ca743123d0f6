#include "graders/stage3-partitioning/single-leader/model.h"

#include <map>

#include "graders/harness/world/models.h"
#include "graders/stage3-partitioning/scenarios.h"
#include "graders/stage3-partitioning/single-leader/replica_model.h"
#include "runtime/describe.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::single_leader::grader {
namespace {

using model_checker::GivenInput;
using model_checker::Snapshot;

Violation two_leaders(const Snapshot& at) {
  std::map<Epoch, NodeId> leaders;
  for (const NodeId id : at.nodes()) {
    const View* const view = at.view<View>(id);
    if (view == nullptr || view->role != Role::leader) continue;
    const auto [leader, is_new] = leaders.emplace(view->epoch, id);
    if (is_new) continue;
    return describe("an epoch must have at most one leader, but {} and {} both lead in epoch {}",
                    name(leader->second), name(id), number(view->epoch)) +
           cite("3c.4");
  }
  return "";
}

/// Checks that leaders of later epochs hold every acknowledged write.
Violation lost_write(const Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    for (const Output& output : at.outputs<Output>(id)) {
      const auto* const ack = std::get_if<Acknowledged>(&output);
      if (ack == nullptr) continue;
      for (const NodeId other : at.nodes()) {
        const View* const view = at.view<View>(other);
        if (view == nullptr || view->role != Role::leader) continue;
        if (view->epoch <= ack->token.epoch || has(view->log, ack->token)) continue;
        return describe(
                   "{}, which leads in epoch {}, must have the write that {} acknowledged in epoch "
                   "{} at index {}, but its log lacks it",
                   name(other), number(view->epoch), name(id), number(ack->token.epoch),
                   number(ack->token.index)) +
               cite("3c.4");
      }
    }
  }
  return "";
}

/// We stop at two epochs. In a third, a correct solution could acknowledge a write from epoch 1
/// that the stale leader of epoch 2 doesn't have, and lost_write() would raise a false alarm.
model_checker::Model two_epochs() {
  model_checker::Model model = three_replicas(
      {given(21, FailOver{Epoch{1}}), given(21, Submit{1, Put{"x", "1"}}),
       given(21, Submit{2, Put{"x", "2"}}), given(21, Read{3, "x"}), given(4, Read{1, "x"}),
       given(4, FailOver{Epoch{2}}), given(4, Submit{2, Put{"x", "4"}}),
       given(9, FailOver{Epoch{2}}), given(9, Submit{1, Put{"x", "9"}}), given(9, Read{2, "x"})});
  model.max_crashes = 1;
  model.max_duplicates = 1;
  return model;
}

const grading::NamedModel three_in_two_epochs(
    "3c", "three",
    "A write needs two of three replicas. Begin with the FailOver of replica 21. Then start epoch "
    "2 while a write is in flight, or at two replicas at once.",
    two_epochs);

}  // namespace

GivenInput given(NodeId id, const Input& input) {
  return {id, encode(input)};
}

model_checker::Model three_replicas(const std::vector<GivenInput>& inputs) {
  const Config config{.replicas = partitioning::grader::ids_of_size(3), .min_replicas = 2};
  model_checker::Model model{.nodes = config.replicas,
                             .make = [config](NodeId) { return make_replica(config); },
                             .inputs = inputs,
                             .max_copies = 1};
  model.invariant("one leader in an epoch", two_leaders);
  model.invariant("no acknowledged write is lost", lost_write);
  return model;
}

}  // namespace octet::single_leader::grader
