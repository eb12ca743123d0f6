#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "runtime/random.h"
#include "runtime/type_erasure/any_node.h"
#include "stage7-crdt-bft/api/kademlia.h"

namespace octet::overlay {

using kademlia::Key;

/// What a lookup has done.
struct Lookup {
  struct Query {
    NodeId node;
    int round = 1;  // queries at the same time have the same number
  };
  std::vector<Query> queries;  // in order
  std::vector<NodeId> found;   // the closest first
  Duration duration{};

  /// The round in which the closest node was asked.
  int hops() const;
};

/// A simulated network of very many peers that has existed for long: each bucket has contacts from
/// its whole region. A peer is made when a lookup first reaches it, so a million fit into memory.
class Overlay {
 public:
  struct Options {
    std::uint32_t nodes = 10'000;
    double departed_share = 0;  // the share of nodes that have left, and that others still know
    std::uint64_t seed = 1;
  };
  /// Throws std::runtime_error if all nodes have left.
  explicit Overlay(const Options& options);

  /// All nodes, in the order of their ids.
  const std::vector<NodeId>& nodes() const { return nodes_; }
  bool has_departed(NodeId id) const;

  /// A node that has not left.
  NodeId random_node();
  Key random_key() { return static_cast<std::uint32_t>(random_.next()); }

  /// Lets a node look for a key. Each message takes 50 ms. Throws std::runtime_error if the lookup
  /// does not end.
  Lookup look_up(NodeId initiator, Key key);

  /// The contacts of a node, by bucket.
  std::vector<std::vector<NodeId>> buckets(NodeId id);

 private:
  AnyNode& peer(NodeId id);
  std::vector<NodeId> contacts_of(NodeId id);
  void introduce(NodeId contact, NodeId to, AnyNode& peer);

  Options options_;
  Random random_;
  Draws departed_;
  std::vector<NodeId> nodes_;
  std::map<NodeId, std::unique_ptr<AnyNode>> peers_;  // those that lookups have reached
  std::uint64_t lookups_ = 0;
};

}  // namespace octet::overlay
