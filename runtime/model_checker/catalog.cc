#include "runtime/model_checker/catalog.h"

#include <algorithm>
#include <string_view>
#include <utility>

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

/// Returns the name of a member in which two nodes differ, or "" if we find none.
std::string differing_member(const AnyNode& one, const AnyNode& other) {
  return std::string(one.all_members().find_difference(other.all_members()));
}

void check_equal(const AnyNode& known, const AnyNode& node, const sim::Leniency& allows) {
  if (are_equal(node, known)) return;

  const std::string member = allows.unlisted_members ? "" : differing_member(known, node);
  throw Breakdown("serialize() of " + std::string(node.class_name()) + " forgets " +
                      (member.empty() ? "a field" : member) +
                      ": two states of the node differ by == and have the same "
                      "state(), so the model checker would merge them",
                  serialize_property);
}

/// An operator== that isn't defaulted can omit the same member as serialize().
void check_same_members(const AnyNode& known, const AnyNode& node) {
  const auto view_of = [](const AnyNode& each) {
    return call(each, "view()", [&] { return each.view_json(); });
  };
  const std::string member = differing_member(known, node);
  if (member.empty() && view_of(known) == view_of(node)) return;

  const std::string omitted =
      member.empty() ? "a member that turns the view " + view_of(known) + " into " + view_of(node)
                     : member;
  throw Breakdown(
      "serialize() and operator== of " + std::string(node.class_name()) + " both omit " + omitted +
          ", so the model checker would merge different states. If it can't affect the node's "
          "behavior, set .allows = {.unlisted_members = true}",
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
    check_equal(*known_[id].node, *node, allows_);
    if (!allows_.unlisted_members) check_same_members(*known_[id].node, *node);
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
  if (model.nodes.empty()) throw SetupError("the model has no nodes");
  if (model.make == nullptr) throw SetupError("the model needs .make, which makes its nodes");

  for (Id index = 0; index < model.nodes.size(); ++index) {
    const NodeId id = model.nodes[index];
    if (index_of(id) != index)
      throw SetupError("the model lists node " + std::to_string(id.value) + " twice");
  }

  for (const GivenInput& given : model.inputs) {
    const Id index = index_of(given.node);
    if (index == none) {
      throw SetupError("the model has an input for node " + std::to_string(given.node.value) +
                       ", which isn't among its nodes");
    }
    inputs[index].push_back(bytes.id_of(given.input));
  }
}

Id Catalog::index_of(NodeId node) const {
  const auto found = std::find(model.nodes.begin(), model.nodes.end(), node);
  return found == model.nodes.end() ? none : static_cast<Id>(found - model.nodes.begin());
}

}  // namespace octet::model_checker
