#include <stdexcept>
#include <type_traits>

#include "box-office/gateway.h"
#include "box-office/server.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage8-capstone/api/box-office/solution.h"

namespace octet::box_office {
namespace {

static_assert(std::is_same_v<Gateway::Protocol::Input, GatewayInput> &&
                  std::is_same_v<Gateway::Protocol::Output, GatewayOutput> &&
                  std::is_same_v<Server::Protocol::Input, ServerInput> &&
                  std::is_same_v<Server::Protocol::Output, ServerOutput>,
              "the inputs and outputs of both nodes must be those of api/box_office.h");

/// Supplies the members that a gateway or server is allowed to omit: a copy constructor, view(),
/// operator== and serialize(). Stubs are enough because only the model checker copies and compares
/// running nodes, and this part does not use it.
template <class Node>
class Opaque : public Node {
 public:
  explicit Opaque(const Config& config) : Node(config), arguments_(config) {}
  /// Builds a fresh node with the same Config instead of copying any state. This is safe because
  /// the only copy is made by Uncloneable's constructor, before `other` has handled an event.
  Opaque(const Opaque& other) : Opaque(other.arguments_) {}
  Opaque& operator=(const Opaque&) = delete;

  /// Returns the node's view, or an empty view if the node does not define one.
  auto view() const {
    if constexpr (requires(const Node& node) { node.view(); }) {
      return Node::view();
    } else {
      static_assert(!requires(Node& node) { node.view(); }, "view() must be const");
      return EmptyView{};
    }
  }
  bool operator==(const Opaque& other) const { return this == &other; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(arguments_.seed);
  }

 private:
  struct EmptyView {};

  Config arguments_;
};

/// Makes clone() throw, because the copy would silently lose the node's state.
template <class Node>
class Uncloneable final : public type_erasure::ErasedNode<Opaque<Node>> {
 public:
  explicit Uncloneable(const Config& config) : Uncloneable::ErasedNode(Opaque<Node>(config)) {}

  std::unique_ptr<AnyNode> clone() const override {
    throw std::logic_error("the nodes of the box office cannot be copied");
  }

  std::string members_json() const override { return codec::members_json<Node>(this->node()); }
};

}  // namespace

std::unique_ptr<AnyNode> make_gateway(const Config& config) {
  return std::make_unique<Uncloneable<Gateway>>(config);
}

std::unique_ptr<AnyNode> make_server(const Config& config) {
  return std::make_unique<Uncloneable<Server>>(config);
}

}  // namespace octet::box_office
