#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include "runtime/storage/disk.h"

namespace octet {

/// Notices a node that has lost its disk, and with it its votes and promises. An empty disk looks
/// like a first start, so only the other nodes can tell. Each new disk gets a random id, and each
/// server remembers the ids of all peers that it has met.
///
/// A node looks up its own id like any other. So the copy of a peer's folder gives it its old id
/// back, which is how people replace a disk.
class DiskIds {
 public:
  /// What a node tells a peer when they connect. 0 means unknown.
  struct Pair {
    std::uint64_t sender = 0;
    std::uint64_t receiver = 0;
  };

  /// `disk` holds nothing but the ids. A gateway remembers only its own, so it never stops a
  /// server.
  DiskIds(NodeId self, std::unique_ptr<Disk> disk, bool is_gateway);

  Pair pair_for(NodeId peer) const { return {id_of(self_), id_of(peer)}; }

  /// Returns false if the peer has lost its disk, and throws LostRecords if this node has.
  /// Otherwise a server has the peer's id on its disk when this returns.
  bool admit(NodeId peer, const Pair& pair);

 private:
  std::uint64_t id_of(NodeId node) const { return ids_.contains(node) ? ids_.at(node) : 0; }
  void remember(NodeId node, std::uint64_t id);

  NodeId self_;
  bool is_gateway_;
  std::unique_ptr<Disk> disk_;
  std::map<NodeId, std::uint64_t> ids_;
};

}  // namespace octet
