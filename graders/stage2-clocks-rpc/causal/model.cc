#include <algorithm>
#include <span>

#include "graders/harness/world/models.h"
#include "graders/stage2-clocks-rpc/ordering/broadcast_model.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::causal::grader {
namespace {

using model_checker::Snapshot;

/// Returns what member `id` delivered before `text`, or all of its deliveries if `text` isn't among
/// them.
std::span<const Output> delivered_before(const Snapshot& at, NodeId id, const Output& text) {
  const auto& outputs = at.outputs<Output>(id);
  return {outputs.begin(), std::ranges::find(outputs, text)};
}

/// Because senders deliver their own broadcasts immediately (2e.3), the dependencies are the
/// sender's earlier deliveries.
std::span<const Output> dependencies_of(const Snapshot& at, const Output& text) {
  const NodeId sender = std::get<Delivered>(text).from;
  if (!std::ranges::contains(at.nodes(), sender)) return {};  // caught by "exactly once" (2e.2)
  return delivered_before(at, sender, text);
}

Violation check_dependencies(const Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    for (const Output& text : at.outputs<Output>(id)) {
      for (const Output& cause : dependencies_of(at, text)) {
        if (std::ranges::contains(delivered_before(at, id, text), cause)) continue;
        return describe("member {} delivers {} before {}, on which it depends", id,
                        quote(std::get<Delivered>(text).text),
                        quote(std::get<Delivered>(cause).text)) +
               cite("2e.1");
      }
    }
  }
  return {};
}

/// True if member 4 has delivered three texts, each of which depends on the one after it.
bool has_chain_backwards(const Snapshot& at) {
  const auto& texts = at.outputs<Output>(4);
  const auto depends_on_next = [&](std::size_t i) {
    return std::ranges::contains(dependencies_of(at, texts[i]), texts[i + 1]);
  };
  return texts.size() == 3 && depends_on_next(0) && depends_on_next(1);
}

const grading::NamedModel shopping_list(
    "2e", "list",
    "Four members share a shopping list. Let member 2 strike the milk after it has seen it, and "
    "let that text reach member 4 first.",
    [] {
      return grading::broadcast_model<Input, Output>({1, 2, 3, 4}, make_causal_broadcast,
                                                     {{1, "add milk"},
                                                      {2, "strike milk"},
                                                      {3, "thanks"},
                                                      {4, "add eggs"},
                                                      {4, "add tea"}},
                                                     cite("2e.2"))
          .invariant("dependencies first", check_dependencies)
          .goal("member 4 has delivered a chain of three texts backwards", has_chain_backwards);
    });

}  // namespace
}  // namespace octet::causal::grader
