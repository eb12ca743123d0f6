#pragma once

#include <any>
#include <map>
#include <vector>

#include "runtime/model_checker/snapshot.h"
#include "runtime/sim/node_argument.h"
#include "runtime/sim/world.h"

namespace octet {

/// Several nodes of one class. This converts to their ids, for a partition or the nemesis.
template <class Node>
struct Handles : std::vector<Handle<Node>> {
  operator std::vector<NodeId>() const { return {this->begin(), this->end()}; }
};

/// The state of a system between two events, in the simulator or in the model checker.
class Moment {
 public:
  /// Ends a check that needs the view of a node that is down. The check doesn't apply until then.
  struct NodeIsDown {};

  explicit Moment(const sim::World& world) : world_(&world) {}
  explicit Moment(const model_checker::Snapshot& snapshot) : snapshot_(&snapshot) {}

  bool is_up(NodeArgument node) const {
    return world_ != nullptr ? world_->is_up(node) : snapshot_->is_up(node);
  }

  template <class Node>
  ViewOf<Node> view(Handle<Node> node,
                    std::source_location site = std::source_location::current()) const {
    using View = ViewOf<Node>;
    const NodeArgument id(node, site);
    if (!is_up(id)) throw NodeIsDown();
    return world_ != nullptr ? world_->view<View>(id) : *snapshot_->view<View>(id);
  }

  /// Returns the views of those nodes that are up.
  template <class Node>
  std::map<NodeId, ViewOf<Node>> views(
      const Handles<Node>& nodes,
      std::source_location site = std::source_location::current()) const {
    std::map<NodeId, ViewOf<Node>> all;
    for (const Handle<Node> node : nodes) {
      if (is_up({node, site})) all.emplace(node, view(node, site));
    }
    return all;
  }

  /// Returns everything that the node has emitted, including before its crashes.
  template <class Node>
  const std::vector<typename Node::Protocol::Output>& outputs(
      Handle<Node> node, std::source_location site = std::source_location::current()) const {
    using Output = Node::Protocol::Output;
    if (world_ == nullptr) return snapshot_->outputs<Output>({node, site});

    const std::vector<Bytes>& encoded = world_->output_bytes({node, site});
    std::any& cache = decoded_outputs_.try_emplace(node, std::vector<Output>()).first->second;
    auto& decoded = std::any_cast<std::vector<Output>&>(cache);
    while (decoded.size() < encoded.size()) {
      const Bytes& next = encoded[decoded.size()];
      decode(next, decoded.emplace_back());
    }
    return decoded;
  }

 private:
  const sim::World* world_ = nullptr;
  const model_checker::Snapshot* snapshot_ = nullptr;
  mutable std::map<NodeId, std::any> decoded_outputs_;
};

}  // namespace octet
