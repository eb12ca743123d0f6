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

/// Decodes a node's view, storing any referenced data in `arena`.
using ViewDecoder = std::any (*)(std::string_view bytes, Arena& arena);

template <class View>
std::any view_from(std::string_view bytes, Arena& arena) {
  const Arena::Scope scope(arena);
  View view;
  decode(bytes, view);
  return view;
}

/// Proxy that allows the simulator and the model checker to use a node in the worker.
///
/// Because a round trip costs more than most handlers, we batch as much as possible into each
/// request and defer clones until they are inspected or handle an event.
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
  std::string members_json() const override;
  Shown show(List list, std::string_view bytes) const override;
  std::vector<std::string> message_types() const override;
  std::string_view class_name() const override;

 private:
  /// Creates a lazy clone that shares the original's remote object.
  explicit RemoteNode(const RemoteNode& original);

  bool handle(Event event, Environment& environment, std::vector<AnyEffect>& effects);

  /// Fetches an observation unless it is cached, and prefetches it with the next event because the
  /// caller will probably want it then as well.
  void inspect(bool Query::* what) const;
  void cache(Observation observation) const;

  /// False for a lazy clone whose `node_` still refers to the original.
  bool is_materialized() const { return node_ != original_; }
  void materialize(const Query& query) const;

  using Node = std::shared_ptr<RemoteObject>;

  mutable Node node_;                     // copied on write while shared
  Node original_;                         // the node we were cloned from, until our first event
  mutable std::optional<bool> is_equal_;  // whether the clone equals the original
  ViewDecoder view_from_;
  mutable Query query_;   // observations requested since the last event
  mutable Query cached_;  // which of the values below are current
  mutable Bytes state_;
  mutable std::string view_json_;
  mutable std::string members_json_;
  mutable Bytes last_view_;
  mutable std::any view_;  // decoded from last_view_ on demand
  mutable Arena arena_;    // owns what view_ refers to
};

}  // namespace octet::sealed
