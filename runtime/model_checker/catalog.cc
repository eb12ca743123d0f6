#include "runtime/model_checker/catalog.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "runtime/check.h"
#include "runtime/model_checker/handler.h"
#include "runtime/support/builtin_properties.h"

namespace octet::model_checker {
namespace {

/// Calls a member of the node's class, converting exceptions to Breakdown.
template <class Call>
decltype(auto) call(const AnyNode& node, std::string_view member, Call call) {
  return guarded(call,
                 [&] { return std::string(member) + " of " + std::string(node.class_name()); });
}

Bytes state_of(const AnyNode& node) {
  return call(node, "serialize()", [&] { return node.state(); });
}

bool are_equal(const AnyNode& one, const AnyNode& other) {
  return call(one, "operator==", [&] { return one.equals(other); });
}

void check_equal(const AnyNode& known, const AnyNode& node) {
  if (are_equal(node, known)) return;
  throw Breakdown("serialize() of " + std::string(node.class_name()) +
                      " forgets a field: two states of the node differ by == and have the same "
                      "state(), so the model checker would merge them",
                  serialize_property);
}

void check_copy(const AnyNode& node, const Bytes& state) {
  const auto copy = call(node, "the copy constructor", [&] { return node.clone(); });
  if (state_of(*copy) == state && are_equal(*copy, node)) return;
  throw Breakdown("a copy of " + std::string(node.class_name()) +
                  " differs from the original, but the model checker relies on copying nodes");
}

}  // namespace

Id NodeStates::id_of(Id index, std::unique_ptr<AnyNode> node) {
  const Bytes state = state_of(*node);
  // The key includes the index because state() can omit per-node configuration.
  const Id id = states_.id_of(encode(index) + state);
  if (id < known_.size()) {
    check_equal(*known_[id].node, *node);
    return id;
  }

  known_.push_back({.node = std::move(node)});
  check_copy(*known_[id].node, state);
  return id;
}

const std::any& NodeStates::view(Id id) {
  Known& known = known_[id];
  if (!known.view.has_value()) {
    known.view = call(*known.node, "view()", [&] { return known.node->view(); });
  }
  return known.view;
}

Catalog::Catalog(const Model& checked) : model(checked), inputs(checked.nodes.size()) {
  OCTET_CHECK(!model.nodes.empty(), "a model needs at least one node");
  OCTET_CHECK(model.make != nullptr, "Model::make must be set");
  for (const GivenInput& given : model.inputs) {
    const Id index = index_of(given.node);
    OCTET_CHECK(index != none, "every input must be addressed to a node of the model");
    inputs[index].push_back(bytes.id_of(given.input));
  }
}

Id Catalog::index_of(NodeId node) const {
  const auto found = std::find(model.nodes.begin(), model.nodes.end(), node);
  return found == model.nodes.end() ? none : static_cast<Id>(found - model.nodes.begin());
}

}  // namespace octet::model_checker
