#include <algorithm>
#include <iterator>
#include <set>

#include "quorums/store_node.h"

/// Anti-entropy (§4.7): two replicas of a partition descend their Merkle trees and exchange the
/// keys that differ. The protocol is stateless, and if a message is lost, the next round simply
/// starts over at the root. Concurrent writes might be sent needlessly or missed until that round,
/// which is safe because we always merge.
namespace octet::store {
namespace {

/// Per-message limits, beyond which differences are left for a later comparison.
constexpr std::size_t max_subtrees = 4096;
constexpr std::size_t max_bytes = 1024 * 1024;  // of keys and their digests

using Digests = std::map<std::string, Digest>;

/// Returns the same pair of slots as addressed in a reply.
SlotPair back(const SlotPair& slots) {
  return {.to = slots.from, .from = slots.to};
}

/// Returns the keys of `one` that are absent or different in `other`.
std::vector<std::string> differing_keys(const Digests& one, const Digests& other) {
  std::vector<std::string> keys;
  for (const auto& [key, digest] : one) {
    const auto same = other.find(key);
    if (same == other.end() || same->second != digest) keys.push_back(key);
  }
  return keys;
}

}  // namespace

void StoreNode::on(const RepairTimeout&, Context& ctx) {
  ctx.set_timer(RepairTimeout{}, config_.repair_interval / 2, config_.repair_interval);
  ++repairs_;
  for (const Slot slot : hints_.slots()) offer_hints(slot, ctx);
  for (const Slot slot : slots_.served()) compare(slot, ctx);
}

/// Rotates through the other replicas so that an unreachable peer can't stall repair.
void StoreNode::compare(Slot slot, Context& ctx) {
  const SlotMap& map = slots_.map();
  if (map.replicas == 1) return;

  // `step` cycles from 1 to replicas - 1, so it reaches every copy except our own.
  const std::uint32_t copy = slots::number(slot) % map.replicas;
  const auto step = static_cast<std::uint32_t>(1 + repairs_ % (map.replicas - 1));
  const Slot other =
      slots::slot_of(map, slots::partition_of(map, slot), (copy + step) % map.replicas);
  compare({.to = other, .from = slot}, slots::owner_of(map, other), ctx);
}

void StoreNode::compare(const SlotPair& slots, NodeId with, Context& ctx) {
  // Use ctx.send() even if the peer is this node, since our own send() would handle the message
  // synchronously and recurse once per batch.
  ctx.send(with, CompareSubtrees{slots, {trees_.at(slots.from).root()}});
}

/// Descends one level into each differing subtree, switching to individual keys at the leaves.
void StoreNode::on(const CompareSubtrees& theirs, NodeId node, Context& ctx) {
  const Slot slot = theirs.slots.to;
  if (!slots_.serves(slot)) {
    send(node, NotServed{slots_.map()}, ctx);
    return;
  }

  const MerkleTree& tree = trees_.at(slot);
  CompareSubtrees below{back(theirs.slots), {}};
  std::set<std::uint32_t> leaves;
  for (const MerkleTree::Subtree& subtree : theirs.subtrees) {
    if (!tree.differs(subtree)) continue;
    if (subtree.is_leaf()) {
      leaves.insert(subtree.position);
    } else if (below.subtrees.size() < max_subtrees) {
      std::ranges::copy(tree.children(subtree), std::back_inserter(below.subtrees));
    }
  }

  if (!below.subtrees.empty()) send(node, below, ctx);
  if (!leaves.empty()) send(node, keys_in(leaves, back(theirs.slots)), ctx);
}

/// Collects key digests, one whole leaf at a time, until the message is full.
CompareKeys StoreNode::keys_in(const std::set<std::uint32_t>& leaves, const SlotPair& slots) const {
  std::map<std::uint32_t, Digests> found;
  for (const std::uint32_t leaf : leaves) found[leaf];  // even an empty leaf must be reported
  for (const auto& [key, state] : slots_.contents(slots.from)) {
    const auto leaf = found.find(MerkleTree::leaf_of(key));
    if (leaf != found.end()) leaf->second[key] = digest_of(key, state);
  }

  CompareKeys keys{slots, {}, {}};
  std::size_t bytes = 0;
  for (const auto& [leaf, digests] : found) {
    if (bytes >= max_bytes) break;
    keys.leaves.insert(leaf);
    keys.keys.insert(digests.begin(), digests.end());
    for (const auto& [key, digest] : digests) bytes += key.size() + sizeof(digest);
  }
  return keys;
}

/// Digests don't tell us which side is newer, so differing keys are sent in both directions and
/// merged.
void StoreNode::on(const CompareKeys& theirs, NodeId node, Context& ctx) {
  const Slot slot = theirs.slots.to;
  if (!slots_.serves(slot)) return;

  const SlotPair slots = back(theirs.slots);
  const CompareKeys ours = keys_in(theirs.leaves, slots);
  const Keys copies = batch_of_copies(slot, differing_keys(ours.keys, theirs.keys));
  const std::vector<std::string> wanted = differing_keys(theirs.keys, ours.keys);
  if (!copies.empty() || !wanted.empty()) send(node, Exchange{slots, copies, wanted}, ctx);
}

/// Returns the states of `keys`, stopping once the batch reaches Config::max_batch_bytes.
StoreNode::Keys StoreNode::batch_of_copies(Slot slot, const std::vector<std::string>& keys) const {
  Keys copies;
  std::size_t bytes = 0;

  const slots::SlotStore::Contents& contents = slots_.contents(slot);
  for (const std::string& key : keys) {
    const auto position = contents.find(key);
    if (position == contents.end()) continue;
    if (bytes >= config_.max_batch_bytes) break;
    bytes += key.size() + position->second.size();
    copies[key] = copy_of(slot, key);
  }
  return copies;
}

/// If merging changed anything, we start another comparison right away, since the differences might
/// not have fit in one batch.
void StoreNode::on(const Exchange& theirs, NodeId node, Context& ctx) {
  const Slot slot = theirs.slots.to;
  if (!slots_.serves(slot)) return;

  const MerkleTree::Subtree before = trees_.at(slot).root();
  for (const auto& [key, copy] : theirs.copies) merge_copy(slot, key, copy, ctx);

  const SlotPair slots = back(theirs.slots);
  if (!theirs.wanted.empty()) {
    send(node, Exchange{slots, batch_of_copies(slot, theirs.wanted), {}}, ctx);
  }

  if (trees_.at(slot).differs(before)) compare(slots, node, ctx);
}

}  // namespace octet::store
