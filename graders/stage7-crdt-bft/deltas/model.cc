#include <algorithm>
#include <array>

#include "graders/harness/world/models.h"
#include "graders/stage7-crdt-bft/deltas/deltas_cluster.h"
#include "runtime/describe.h"

namespace octet::deltas::grader {
namespace {

/// Elements that the first node adds in this order and that are never removed.
constexpr std::array letters = {"a", "b", "c"};

/// Finds a letter shown without an earlier one, ignoring letters that no node shows because a crash
/// could have undone them.
Violation causal_gap(const model_checker::Snapshot& at) {
  const auto shows = [&](NodeId id, const char* element) {
    return at.is_up(id) && at.view<View>(id)->elements.contains(element);
  };

  for (std::size_t i = 0; i < letters.size(); ++i) {
    if (std::ranges::none_of(at.nodes(), [&](NodeId id) { return shows(id, letters[i]); })) {
      continue;
    }
    for (const NodeId id : at.nodes()) {
      for (std::size_t later = i + 1; later < letters.size(); ++later) {
        if (!shows(id, letters[later]) || shows(id, letters[i])) continue;
        return describe(R"({} shows "{}", but not "{}", which was added before it)", name(id),
                        letters[later], letters[i]) +
               cite("7d.4");
      }
    }
  }
  return "";
}

model_checker::Model nodes_in_a_line(const std::vector<NodeId>& ids) {
  std::map<NodeId, Config> configs;
  for (const auto& [one, other] : line(ids.size())) {
    configs[ids[one]].neighbors.push_back(ids[other]);
    configs[ids[other]].neighbors.push_back(ids[one]);
  }

  model_checker::Model model{.nodes = ids,
                             .make = [configs](NodeId id) { return make_replica(configs.at(id)); },
                             .max_crashes = 1,
                             .max_duplicates = 1};

  for (const char* const letter : letters) {
    model.inputs.push_back({ids.front(), encode(Input(Add{letter}))});
  }
  model.inputs.push_back({ids.back(), encode(Input(Add{"x"}))});
  model.inputs.push_back({ids.back(), encode(Input(Remove{"x"}))});

  return model.invariant("causal consistency", causal_gap);
}

const grading::NamedModel three_in_a_line(
    "7d", "line",
    "Nodes 5 and 63 reach each other only through node 34. Lose a message and see what the next "
    "one carries, or let an old one arrive after the removal of x.",
    [] { return nodes_in_a_line({5, 34, 63}); });

const grading::NamedModel two_neighbors(
    "7d", "pair", "Two neighbors share a set. Restart one of them while an Ack is in flight.",
    [] { return nodes_in_a_line({5, 34}); });

}  // namespace
}  // namespace octet::deltas::grader
