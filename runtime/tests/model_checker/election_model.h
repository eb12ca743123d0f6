#pragma once

#include <string>

#include "runtime/model_checker/explore.h"
#include "runtime/tests/model_checker/election.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::election {

/// Models three voters, pruning the search once any term exceeds `last_term`.
inline model_checker::Model three_voters(std::uint32_t max_crashes, std::uint32_t last_term) {
  model_checker::Model model{.nodes = {1, 2, 3},
                             .make = [](NodeId) { return make_node(Voter({1, 2, 3})); },
                             .max_crashes = max_crashes,
                             .max_copies = 1};

  model.invariant("no term has two leaders", [](const model_checker::Snapshot& at) -> std::string {
    for (const NodeId a : at.nodes()) {
      for (const NodeId b : at.nodes()) {
        const auto one = at.view<Voter::View>(a);
        const auto other = at.view<Voter::View>(b);
        if (a == b || one == nullptr || other == nullptr) continue;
        if (one->is_leader && other->is_leader && one->term == other->term) {
          return "term " + std::to_string(one->term) + " has two";
        }
      }
    }
    return "";
  });

  model.goal("a leader exists", [](const model_checker::Snapshot& at) {
    const auto one = at.view<Voter::View>(1);
    return one != nullptr && one->is_leader;
  });

  model.prune("the last term is over", [last_term](const model_checker::Snapshot& at) {
    for (const NodeId id : at.nodes()) {
      const auto node = at.view<Voter::View>(id);
      if (node != nullptr && node->term > last_term) return true;
    }
    return false;
  });
  return model;
}

}  // namespace octet::election
