#pragma once

#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "runtime/describe.h"
#include "runtime/model_checker/model.h"

namespace octet::grading {

/// Builds a model that broadcasts the given distinct (sender, text) pairs. The invariant, which
/// cites `rule`, allows a member to deliver only these, each at most once. Input and Output must be
/// variants with a single alternative.
template <class Input, class Output, class Make>
model_checker::Model broadcast_model(const std::vector<NodeId>& members, Make make,
                                     const std::vector<std::pair<NodeId, std::string>>& texts,
                                     const Citation& rule) {
  model_checker::Model model{
      .nodes = members, .make = [=](NodeId) { return make({members}); }, .max_duplicates = 1};
  for (const auto& [from, text] : texts) {
    model.inputs.push_back({from, encode(Input(std::variant_alternative_t<0, Input>{text}))});
  }

  const std::set sent(texts.begin(), texts.end());
  return model.invariant("exactly once", [=](const model_checker::Snapshot& at) -> Violation {
    for (const NodeId id : members) {
      std::set<std::pair<NodeId, std::string>> delivered;
      for (const Output& output : at.outputs<Output>(id)) {
        const auto& [from, text] = std::get<0>(output);
        if (sent.contains({from, text}) && delivered.emplace(from, text).second) continue;
        return describe("member {} delivers {} of member {} more often than it was sent", id,
                        quote(text), from) +
               rule;
      }
    }
    return {};
  });
}

}  // namespace octet::grading
