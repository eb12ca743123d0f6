#include "slot_store.h"

/// Offers, which postpone a promise until the new owner has responded, so that a slot remains
/// available while its new owner is down. Repeating an offer also retries the rest of the move.
namespace octet::slots {

void SlotStore::offer(Slot slot, SlotStoreContext& ctx) {
  const NodeId to = destination_of(slot);
  if (to == ctx.id()) return;
  ctx.send(to, Offer{slot, moves_of(slot) + 1});
  ctx.set_timer(OfferTimeout{slot}, retry_);

  // Also contact the slot's current owner, which can acknowledge the move if `to` has passed the
  // slot on and shut down.
  const NodeId owner = owner_of(map_, slot);
  if (owner != to && owner != ctx.id()) ctx.send(owner, Offer{slot, moves_of(slot) + 1});
}

/// If we have already installed this move or a later one, the sender must have missed the
/// acknowledgment, and we reply with a TransferAck instead of pulling.
void SlotStore::on(const Offer& offer, NodeId from, SlotStoreContext& ctx) {
  if (offer.moves > moves_of(offer.slot)) {
    ctx.send(from, Pull{offer.slot, offer.moves, arriving_[offer.slot].next});
  } else {
    ctx.send(from, TransferAck{offer.slot, offer.moves});
  }
}

void SlotStore::on(const OfferTimeout& due, SlotStoreContext& ctx) {
  const auto position = held_.find(due.slot);
  if (position == held_.end()) return;
  position->second.sent = false;
  offer(due.slot, ctx);
}

}  // namespace octet::slots
