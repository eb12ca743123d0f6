#pragma once

#include <any>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/sealed/borrowed.h"
#include "graders/harness/sealed/protocol.h"
#include "graders/harness/sealed/remote_object.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::sealed {

/// Decodes a node's view. What it refers to belongs to the arena.
using ViewDecoder = std::any (*)(std::string_view bytes, Arena& arena);

template <class View>
std::any view_from(std::string_view bytes, Arena& arena) {
  const Arena::Scope scope(arena);
  View view;
  decode(bytes, view);
  return view;
}

/// A node that lives in the worker. The simulator and the model checker cannot tell the difference.
///
/// Each request takes longer than most handlers, so one request does as much as possible. The
/// worker copies a node only when the copy gets an event or somebody looks at it.
class RemoteNode final : public AnyNode {
 public:
  RemoteNode(RemoteObject node, ViewDecoder view_from)
      : node_(std::make_shared<RemoteObject>(std::move(node))), view_from_(view_from) {}

  std::unique_ptr<AnyNode> clone() const override;
  bool start(std::span<const Bytes> records, Environment& environment,
             std::vector<AnyEffect>& effects) override;
  bool deliver(std::string_view message, NodeId from, Environment& environment,
               std::vector<AnyEffect>& effects) override;
  bool fire(std::string_view timer, Environment& environment,
            std::vector<AnyEffect>& effects) override;
  bool input(std::string_view input, Environment& environment,
             std::vector<AnyEffect>& effects) override;
  Bytes state() const override;
  bool equals(const AnyNode& other) const override;
  std::any view() const override;
  std::string view_json() const override;
  Shown show(List list, std::string_view bytes) const override;
  std::vector<std::string> message_types() const override;
  std::string_view class_name() const override;

 private:
  /// A copy of this node.
  explicit RemoteNode(const RemoteNode& original);

  bool handle(Event event, Environment& environment, std::vector<AnyEffect>& effects);

  /// Asks for an observation unless it came with the last event. Asks for it with the next event,
  /// too, because who has looked will look again.
  void inspect(bool Query::* what) const;
  void cache(Observation observation) const;

  /// Whether the worker has made this copy. Until then, `node_` is the original.
  bool is_materialized() const { return node_ != original_; }
  void materialize(const Query& query) const;

  using Node = std::shared_ptr<RemoteObject>;

  mutable Node node_;                     // does not change while several nodes have it
  Node original_;                         // null after the first event of a copy
  mutable std::optional<bool> is_equal_;  // to the original
  ViewDecoder view_from_;
  mutable Query query_;   // since the last event
  mutable Query cached_;  // what is known of the node as it is now
  mutable Bytes state_;
  mutable std::string view_json_;
  mutable Bytes last_view_;
  mutable std::any view_;  // last_view_, decoded when somebody wants it
  mutable Arena arena_;    // owns what view_ refers to
};

}  // namespace octet::sealed
