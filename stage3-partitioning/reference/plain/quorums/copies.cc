#include "runtime/codec/bytes.h"
#include "runtime/inside.h"
#include "store_node.h"

/// Manages this node's local replicas and serves reads and writes from coordinators.
namespace octet::store {

void StoreNode::on(const ReadReplica& ask, NodeId coordinator, Context& ctx) {
  if (ask.fallback) {
    ctx.send(coordinator, ReadReplicaReply{ask.id, ask.slot, hints_.copy_of(ask.key)});
  } else if (slots_.serves(ask.slot)) {
    ctx.send(coordinator, ReadReplicaReply{ask.id, ask.slot, copy_of(ask.slot, ask.key)});
  } else {
    ctx.send(coordinator, NotServed{slots_.map()});
  }
}

void StoreNode::on(const WriteReplica& ask, NodeId coordinator, Context& ctx) {
  if (ask.fallback) {
    const Siblings merged = hints_.merge(ask.slot, ask.key, ask.copy);
    ctx.persist(Hint{ask.slot, ask.key, merged});
  } else if (slots_.serves(ask.slot)) {
    merge_copy(ask.slot, ask.key, ask.copy, ctx);
  } else {
    ctx.send(coordinator, NotServed{slots_.map()});
    return;
  }

  // The runtime holds this confirmation back until the record is on disk.
  ctx.send(coordinator, WriteReplicaReply{ask.id, ask.slot});
}

/// Returns our state for a key, which is empty if we have never stored the key.
Siblings StoreNode::copy_of(Slot slot, const std::string& key) const {
  Siblings copy;
  const slots::Contents& contents = slots_.contents(slot);
  if (contents.contains(key)) decode(contents.at(key), copy);
  return copy;
}

/// Merges instead of overwriting, since our state could be newer than `copy` or concurrent with it.
void StoreNode::merge_copy(Slot slot, const std::string& key, const Siblings& copy, Context& ctx) {
  Siblings merged = copy_of(slot, key);
  merged.merge(copy);

  const slots::SlotStoreProtocol::Input input = slots::StoreKey{slot, key, encode(merged)};
  octet::inside(slots_, ctx, input);
}

}  // namespace octet::store
