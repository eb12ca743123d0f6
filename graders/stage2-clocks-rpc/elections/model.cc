#include "graders/stage2-clocks-rpc/elections/model.h"

#include <algorithm>

#include "graders/harness/world/models.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::election::grader {
namespace {

using model_checker::Snapshot;

Violation check_leader(const Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    for (const Output& output : at.outputs<Output>(id)) {
      const NodeId leader = std::get<Elected>(output).leader;
      if (leader >= id && std::ranges::contains(at.nodes(), leader)) continue;
      return describe("process {} must not accept a lower leader, but accepts process {}", id,
                      leader) +
             cite("2f.3");
    }
  }
  return "";
}

bool has_split_brain(const Snapshot& at) {
  const auto follows = [&](NodeId id, NodeId leader) {
    const auto& outputs = at.outputs<Output>(id);
    return !outputs.empty() && outputs.back() == Output(Elected{leader});
  };
  return follows(12, /*leader=*/12) && follows(7, /*leader=*/7) && follows(3, /*leader=*/7);
}

/// Interactive model, which checks only rule 2f.3 because the player can violate max_delay.
model_checker::Model three_that_may_elect(NodeFactory make) {
  model_checker::Model model = three_processes(make);
  for (const NodeId id : model.nodes) model.inputs.push_back({id, encode(Input(Elect{}))});
  model.max_copies = model_checker::Model::unlimited;
  return model.goal("processes 7 and 12 both lead, and process 3 follows 7", has_split_brain);
}

const grading::NamedModel three_bullies(
    "2f", "bully",
    "Three processes run Bully. Crash the winner just before it announces itself, or fire a timer "
    "while the response is still in flight.",
    [] { return three_that_may_elect(make_bully); });

const grading::NamedModel ring_of_three(
    "2f", "ring",
    "Three processes form the ring 3, 12, 7. Crash process 12 while its candidate is on its way, "
    "and see whether the token stops.",
    [] { return three_that_may_elect(make_ring); });

}  // namespace

Config model_config() {
  return {.members = {3, 12, 7}, .max_delay = ElectionCluster::default_delay};
}

model_checker::Model three_processes(NodeFactory make) {
  model_checker::Model model{.nodes = model_config().members,
                             .make = [make](NodeId) { return make(model_config()); },
                             .inputs = {{3, encode(Input(Elect{}))}},
                             .max_crashes = 1,
                             .max_copies = 1};
  return model.invariant("no process reports a lower leader", check_leader);
}

}  // namespace octet::election::grader
