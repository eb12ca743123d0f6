#include <algorithm>
#include <iterator>
#include <set>

#include "quorums/store_node.h"

/// Compares copies of a partition, part by part of their trees, and exchanges what differs (§4.7).
/// Each message answers the one before it, and no state is kept in between. If one is lost, the
/// next round starts again at the root. Changes during a comparison may be sent in vain or missed
/// until the next round. They do no harm, because copies are merged.
namespace octet::store {
namespace {

/// The limits for one message. Further parts follow when these are equal.
constexpr std::size_t max_subtrees = 4096;
constexpr std::size_t max_bytes = 1024 * 1024;  // of keys and their digests

using Digests = std::map<std::string, Digest>;

SlotPair back(const SlotPair& slots) {
  return {.to = slots.from, .from = slots.to};
}

/// The keys of `one` that `other` lacks or has with another digest.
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

/// Compares with another copy each time, since some may be unreachable.
void StoreNode::compare(Slot slot, Context& ctx) {
  const SlotMap& map = slots_.map();
  if (map.replicas == 1) return;
  const std::uint32_t copy = slots::number(slot) % map.replicas;
  const auto step = static_cast<std::uint32_t>(1 + repairs_ % (map.replicas - 1));
  const Slot other =
      slots::slot_of(map, slots::partition_of(map, slot), (copy + step) % map.replicas);
  compare({.to = other, .from = slot}, slots::owner_of(map, other), ctx);
}

void StoreNode::compare(const SlotPair& slots, NodeId with, Context& ctx) {
  // A real message even to this node, since send() would recurse once per batch.
  ctx.send(with, CompareSubtrees{slots, {trees_.at(slots.from).root()}});
}

/// Goes one level down where digests differ.
void StoreNode::on(const CompareSubtrees& theirs, NodeId node, Context& ctx) {
  const Slot slot = theirs.slots.to;
  if (!slots_.serves(slot)) return send(node, NotServed{slots_.map()}, ctx);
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

/// All keys of each leaf, for as many leaves as fit into a message.
CompareKeys StoreNode::keys_in(const std::set<std::uint32_t>& leaves, const SlotPair& slots) const {
  std::map<std::uint32_t, Digests> found;
  for (const std::uint32_t leaf : leaves) found[leaf];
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

/// Each side sends the copies that the other side lacks or has in another state. Both merge.
void StoreNode::on(const CompareKeys& theirs, NodeId node, Context& ctx) {
  const Slot slot = theirs.slots.to;
  if (!slots_.serves(slot)) return;
  const SlotPair slots = back(theirs.slots);
  const CompareKeys ours = keys_in(theirs.leaves, slots);
  const Keys copies = batch_of_copies(slot, differing_keys(ours.keys, theirs.keys));
  const std::vector<std::string> wanted = differing_keys(theirs.keys, ours.keys);
  if (!copies.empty() || !wanted.empty()) send(node, Exchange{slots, copies, wanted}, ctx);
}

/// As many copies as fit into a message.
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

/// A node that has learnt something starts the next comparison at once: there may be more than
/// fitted. This ends when there is nothing new.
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
