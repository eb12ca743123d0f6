#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include "runtime/storage/disk.h"

namespace octet {

/// Detects a node that has lost its disk, and with it any votes and promises. Since the node itself
/// can't distinguish an empty disk from a first start, we assign each new disk a random id and have
/// every server remember the ids of its peers.
///
/// A node's own id is stored in the same table as the others. Copying a peer's folder therefore
/// restores the node's old id, which is how an administrator replaces a disk.
class DiskIds {
 public:
  /// Disk ids sent when connecting to a peer, with 0 meaning unknown.
  struct Pair {
    std::uint64_t sender = 0;
    std::uint64_t receiver = 0;
  };

  /// `disk` must be dedicated to the ids. Gateways don't record their peers' ids, so that a gateway
  /// can't cause a server to stop.
  DiskIds(NodeId self, std::unique_ptr<Disk> disk, bool is_gateway);

  Pair pair_for(NodeId peer) const { return {id_of(self_), id_of(peer)}; }

  /// Returns false if the peer has lost its disk, and throws LostRecords if this node has.
  /// Otherwise, a server durably records the peer's id before returning true.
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
