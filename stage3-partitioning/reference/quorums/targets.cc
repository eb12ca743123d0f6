#include <algorithm>
#include <set>

#include "store_node.h"

/// Which nodes a coordinator asks.
namespace octet::store {

/// The owners of the slots that have not answered. If enough have answered but their copies may not
/// be shown, all owners are asked again, since they may know more by now. After a failed attempt,
/// and if quorums are sloppy, a fallback is asked for each missing owner, too. This node comes
/// last, because its own answer may end the request.
std::vector<StoreNode::Target> StoreNode::targets(const Pending& request, NodeId self) const {
  std::vector<Target> targets;
  const std::vector<NodeId> candidates = fallbacks(request);
  const bool again = request.quorum.size() >= quorum_size(request);
  for (const Slot slot : slots_of(request.key)) {
    if (request.quorum.has(slot) && !again) continue;
    targets.push_back({slots::owner_of(slots_.map(), slot), slot, false});
    if (candidates.empty()) continue;
    // Another node with each attempt, and for each slot.
    targets.push_back(
        {candidates[(slots::number(slot) + request.attempts) % candidates.size()], slot, true});
  }
  std::ranges::stable_partition(targets, [&](const Target& target) { return target.node != self; });
  return targets;
}

/// A node counts only once, so we skip those that have counted until the quorum is complete. After
/// that, a causal read is waiting for newer versions, which any of them may receive (3g.4).
std::vector<NodeId> StoreNode::fallbacks(const Pending& request) const {
  if (is_strict(request) || request.attempts == 0) return {};
  const SlotMap& map = slots_.map();
  std::set<NodeId> others(map.owners.begin(), map.owners.end());
  for (const Slot slot : slots_of(request.key)) others.erase(slots::owner_of(map, slot));
  if (request.quorum.size() < quorum_size(request)) {
    std::erase_if(others, [&](NodeId node) { return request.quorum.has(node); });
  }
  return {others.begin(), others.end()};
}

}  // namespace octet::store
