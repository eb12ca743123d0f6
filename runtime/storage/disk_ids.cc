#include "runtime/storage/disk_ids.h"

#include <fmt/format.h>

#include <random>
#include <utility>

namespace octet {

DiskIds::DiskIds(NodeId self, std::unique_ptr<Disk> disk, bool is_gateway)
    : self_(self), is_gateway_(is_gateway), disk_(std::move(disk)) {
  for (const Bytes& record : disk_->read()) {
    std::pair<NodeId, std::uint64_t> entry;
    decode(record, entry);
    ids_.insert(entry);
  }

  if (!ids_.contains(self_)) {
    std::random_device random;
    remember(self_, std::uniform_int_distribution<std::uint64_t>(1)(random));
  }
}

bool DiskIds::admit(NodeId peer, const Pair& pair) {
  if (pair.sender == 0) return true;  // the peer doesn't track disk ids
  if (ids_.contains(peer) && pair.sender != id_of(peer)) return false;
  if (pair.receiver != 0 && pair.receiver != id_of(self_)) {
    throw LostRecords(
        fmt::format("node {} remembers a different disk for this node, so this node has lost its "
                    "records and must not take part",
                    peer.value));
  }

  if (!is_gateway_ && !ids_.contains(peer)) remember(peer, pair.sender);
  return true;
}

void DiskIds::remember(NodeId node, std::uint64_t id) {
  const AnyEffect write{.kind = AnyEffect::Kind::persist, .bytes = encode(std::pair(node, id))};
  disk_->write({&write, 1});
  ids_[node] = id;
}

}  // namespace octet
