#include <ranges>
#include <set>

#include "store_node.h"

/// Selects the nodes that a coordinator contacts for a request.
namespace octet::store {

/// Returns the current owner of each slot that hasn't been counted, and possibly a fallback for it.
std::vector<StoreNode::Target> StoreNode::targets(const Pending& request) const {
  const std::vector<NodeId> candidates = fallbacks(request);

  std::vector<Target> targets;
  for (const Slot slot : slots_of(request.key)) {
    if (request.quorum.has(slot)) continue;
    targets.push_back({.node = slots::owner_of(slots_.map(), slot), .slot = slot});
    if (candidates.empty()) continue;

    // Rotate, so that slots get different fallbacks and a dead fallback is replaced next time.
    const std::size_t turn = (slots::number(slot) + request.retries) % candidates.size();
    targets.push_back({.node = candidates[turn], .slot = slot, .fallback = true});
  }
  return targets;
}

/// Returns the nodes that may stand in for an owner, once the owners have had a chance to reply.
std::vector<NodeId> StoreNode::fallbacks(const Pending& request) const {
  if (!config_.sloppy || request.retries == 0) return {};

  // Since a node counts only once, we leave out the owners and the fallbacks that have replied.
  const SlotMap& map = slots_.map();
  auto others = std::ranges::to<std::set>(map.owners);
  for (const Slot slot : slots_of(request.key)) others.erase(slots::owner_of(map, slot));
  std::erase_if(others, [&](NodeId node) { return request.quorum.has(node); });
  return std::ranges::to<std::vector>(others);
}

/// Returns the N slots that hold replicas of the key.
std::vector<Slot> StoreNode::slots_of(const std::string& key) const {
  const SlotMap& map = slots_.map();
  const slots::Partition partition = slots::partition_of(map, key);

  std::vector<Slot> slots;
  for (std::uint32_t replica = 0; replica < map.replicas; ++replica) {
    slots.push_back(slots::slot_of(map, partition, replica));
  }
  return slots;
}

}  // namespace octet::store
