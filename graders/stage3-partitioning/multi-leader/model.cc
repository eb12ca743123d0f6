#include <fmt/format.h>

#include <set>

#include "graders/harness/world/models.h"
#include "graders/stage3-partitioning/multi-leader/leaders_topology.h"
#include "runtime/describe.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::multi_leader::grader {
namespace {

using model_checker::Snapshot;

constexpr std::int64_t sum_of_all_adds = 1 + 10 + 100;

/// Since the leaders add 1, 10 and 100, each digit of the sum tells us how often one Add was
/// applied.
std::int64_t sum_at(const Snapshot& at, NodeId id) {
  const View* const view = at.view<View>(id);
  return view != nullptr && view->counters.contains("sum") ? view->counters.at("sum") : 0;
}

std::string x_at(const Snapshot& at, NodeId id) {
  const View* const view = at.view<View>(id);
  return view != nullptr && view->values.contains("x") ? view->values.at("x") : "";
}

std::string written_by(NodeId id) {
  return fmt::format("from {}", id.value);
}

Violation add_counts_twice(const Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    const std::int64_t sum = sum_at(at, id);
    if (sum <= sum_of_all_adds && std::to_string(sum).find_first_not_of("01") == std::string::npos)
      continue;
    return describe("1, 10 and 100 must each count once, but leader {} shows the sum {}", id, sum) +
           cite("3d.2");
  }
  return "";
}

/// Because each Add depends on the preceding Set, a leader that shows all Adds has seen all Sets
/// (3d.4).
Violation winners_differ(const Snapshot& at) {
  for (const NodeId one : at.nodes()) {
    for (const NodeId other : at.nodes()) {
      if (sum_at(at, one) != sum_of_all_adds || sum_at(at, other) != sum_of_all_adds) continue;
      if (x_at(at, one) == x_at(at, other)) continue;
      return describe(
                 "leaders {} and {} show the last write of every leader, so they must agree on x, "
                 "but they differ",
                 one, other) +
             cite("3d.3", "3d.4");
    }
  }
  return "";
}

bool writes_form_a_circle(const Snapshot& at) {
  std::set<std::string> foreign;
  for (const NodeId id : at.nodes()) {
    const std::string value = x_at(at, id);
    if (!value.empty() && value != written_by(id)) foreign.insert(value);
  }
  return foreign.size() == at.nodes().size();
}

model_checker::Model three_causal_leaders() {
  const Topology topology = mesh(3);
  const auto make = [topology](NodeId id) {
    return make_leader({.neighbors = topology.neighbors(id), .causal = true});
  };
  model_checker::Model model{
      .nodes = topology.leaders, .make = make, .max_crashes = 1, .max_duplicates = 1};

  std::int64_t amount = 1;
  for (const NodeId id : model.nodes) {
    model.inputs.push_back({id, encode(Input(Set{"x", written_by(id)}))});
    model.inputs.push_back({id, encode(Input(Add{"sum", amount}))});
    amount *= 10;
  }

  model.invariant("each Add counts once", add_counts_twice);
  model.invariant("the same write wins everywhere", winners_differ);
  model.goal("each of the three writes has beaten another one", writes_form_a_circle);
  return model;
}

const grading::NamedModel three_in_a_mesh(
    "3d", "three",
    "Three leaders in causal mode each set x, and then add to a counter. Let the writes arrive in "
    "different orders, twice, or only after a comparison.",
    three_causal_leaders);

}  // namespace
}  // namespace octet::multi_leader::grader
