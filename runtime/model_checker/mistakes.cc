#include "runtime/model_checker/mistakes.h"

#include <utility>

#include "runtime/support/builtin_properties.h"
#include "runtime/type_erasure/mismatch.h"

namespace octet::model_checker {
namespace {

const AnyNode* prototype(Catalog& catalog, Id index) {
  catalog.prototypes.resize(catalog.model.nodes.size());
  std::unique_ptr<AnyNode>& node = catalog.prototypes[index];
  if (node == nullptr) node = fresh_node(catalog, catalog.model.nodes[index]);
  return node.get();
}

Violation check_send(Catalog& catalog, NodeId from, const AnyNode& sender, const AnyEffect& send) {
  const sim::Leniency& allows = catalog.model.allows;
  const Id index = catalog.index_of(send.to);
  if (index == none)
    return allows.unknown_nodes ? Violation() : unknown_receiver(from, sender, send.to, send.bytes);

  const AnyNode* const receiver = allows.foreign_types ? nullptr : prototype(catalog, index);
  if (receiver == nullptr) return {};
  return check_message(from, sender, send.to, *receiver, send.bytes);
}

Violation check_delivery(Catalog& catalog, const Event& event, const Run& run) {
  const bool is_refused = !run.is_decoded && event.kind == Event::Kind::input;
  if (is_refused && !catalog.model.allows.foreign_types)
    return undecodable_input(event.node, *run.node);

  for (const AnyEffect& effect : run.effects) {
    if (effect.kind != AnyEffect::Kind::send) continue;
    if (Violation wrong = check_send(catalog, event.node, *run.node, effect); !wrong.empty())
      return wrong;
  }
  return {};
}

bool repeats(const Catalog& catalog, const Host& host, const Event& event, const Run& run) {
  Choices choices(host, event);
  const Run again = run_handler(catalog, host, event, choices);
  if (!again.failure.empty() || encode(again.effects) != encode(run.effects)) return false;

  return guarded([&] { return again.node->state() == run.node->state(); },
                 [&] { return "serialize() of " + std::string(run.node->class_name()); });
}

}  // namespace

std::optional<Breakdown> find_mistake(Catalog& catalog, const Host& host, const Event& event,
                                      const Run& run) try {
  if (!run.failure.empty()) return std::nullopt;

  if (const Violation wrong = check_delivery(catalog, event, run); !wrong.empty())
    return Breakdown(wrong.text, delivery_property);

  if (catalog.model.allows.nondeterminism || repeats(catalog, host, event, run))
    return std::nullopt;
  return Breakdown(node_text(event.node, *run.node) + " handles the same event in two ways. " +
                       nondeterminism_advice,
                   determinism_property);
} catch (const Breakdown& breakdown) {
  return breakdown;
}

}  // namespace octet::model_checker
