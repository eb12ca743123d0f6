#include "quorums/store_node.h"
#include "runtime/codec/bytes.h"

/// Hinted handoff (§4.6), in which a fallback forwards writes to the slot's owner.
namespace octet::store {

/// Sends one batch of hints to the slot's current owner, which might have changed since the write
/// and could even be this node.
void StoreNode::offer_hints(Slot slot, Context& ctx) {
  const auto hinted = hints_.all().find(slot);
  if (hinted == hints_.all().end()) return;

  HandOff offer{slot, {}};
  std::size_t bytes = 0;
  for (const auto& [key, copy] : hinted->second) {
    if (bytes >= config_.max_batch_bytes) break;  // the ack will trigger the next batch
    bytes += key.size() + encode(copy).size();
    offer.copies.emplace(key, copy);
  }

  send(slots::owner_of(slots_.map(), slot), offer, ctx);
}

void StoreNode::on(const HandOff& offer, NodeId fallback, Context& ctx) {
  if (!slots_.serves(offer.slot)) {
    send(fallback, NotServed{slots_.map()}, ctx);
    return;
  }

  HandOffAck answer{offer.slot, {}};
  for (const auto& [key, copy] : offer.copies) {
    merge_copy(offer.slot, key, copy, ctx);
    answer.copies[key] = digest_of(key, copy);
  }

  // Use ctx.send() even if the fallback is this node, since our own send() would handle the message
  // synchronously and recurse once per batch.
  ctx.send(fallback, answer);
}

void StoreNode::on(const HandOffAck& answer, NodeId, Context& ctx) {
  const std::size_t before = hints_.size();
  for (const auto& [key, digest] : answer.copies) hint(DropHint{answer.slot, key, digest}, ctx);
  if (hints_.size() < before) offer_hints(answer.slot, ctx);
}

}  // namespace octet::store
