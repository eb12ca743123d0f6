#include "graders/harness/world/models.h"
#include "runtime/describe.h"
#include "stage5-membership/api/solution.h"

namespace octet::membership::grader {
namespace {

/// This model has no crashes, because a restart clears all suspicions without producing an output.
Violation check_suspicions(const model_checker::Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    std::set<NodeId> reported;
    for (const HeartbeatOutput& output : at.outputs<HeartbeatOutput>(id)) {
      const NodeId peer = std::visit([](const auto& change) { return change.node; }, output);
      const bool is_change = std::holds_alternative<Suspected>(output)
                                 ? reported.insert(peer).second
                                 : reported.erase(peer) > 0;
      if (is_change) continue;
      return describe("node {} reports a change for node {} although nothing has changed", id,
                      peer) +
             cite("5a.3");
    }

    const auto view = at.view<HeartbeatView>(id);
    if (view == nullptr || view->suspected == reported) continue;
    return describe("node {} shows suspicions in view() that differ from those it has reported",
                    id) +
           cite("5a.3");
  }
  return "";
}

const grading::NamedModel three_watchers(
    "5a", "three",
    "Three nodes monitor each other. Hold back heartbeats until two nodes suspect each other, and "
    "then deliver an old one.",
    [] {
      const HeartbeatConfig config{.nodes = {1, 2, 3}};
      model_checker::Model model{.nodes = config.nodes,
                                 .make = [config](NodeId) { return make_heartbeats(config); },
                                 .max_duplicates = 1};
      return model.invariant("each change is reported once", check_suspicions);
    });

}  // namespace
}  // namespace octet::membership::grader
