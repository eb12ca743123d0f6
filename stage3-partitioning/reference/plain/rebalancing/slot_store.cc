#include "slot_store.h"

#include <ranges>

#include "runtime/check.h"

namespace octet::slots {

void SlotStore::start(std::span<const Protocol::Record> recovered, SlotStoreContext& ctx) {
  recover(recovered, ctx.id());

  // Promises survive a crash, but timers don't.
  for (const Slot slot : held()) {
    if (has_promised(slot)) send_slot(slot, ctx);
  }

  // We might have crashed after persisting a map, but before making the promises that it calls for.
  give_away_slots(ctx);
}

void SlotStore::on(const StoreKey& input, SlotStoreContext& ctx) {
  OCTET_CHECK(serves(input.slot), "a promised slot is frozen: its transfer may be complete");
  write(KeyStored{input.slot, input.key, input.state}, ctx);
}

void SlotStore::on(const NewMap& input, SlotStoreContext& ctx) {
  adopt_map(input.map, ctx);
  give_away_slots(ctx);
}

void SlotStore::adopt_map(const SlotMap& map, SlotStoreContext& ctx) {
  if (map.epoch > map_.epoch) write(MapAdopted{map}, ctx);
}

/// Starts a move for every slot that we serve although the latest map gives it to another node.
void SlotStore::give_away_slots(SlotStoreContext& ctx) {
  for (const Slot slot : served()) {
    const NodeId owner = owner_of(map_, slot);
    if (owner == ctx.id()) continue;

    // The promise comes first, so that the contents can't leave before it is on disk.
    write(Promised{slot, owner}, ctx);
    ctx.emit(SlotLost{slot});
    send_slot(slot, ctx);
  }
}

/// Sends a promised slot to the node that it was promised to, whatever the map says by now.
void SlotStore::send_slot(Slot slot, SlotStoreContext& ctx) {
  const NodeId receiver = held_.at(slot).promised_to.value();
  const Moves next_move = moves_of(slot) + 1;
  ctx.send(receiver, Transfer{slot, next_move, contents(slot), map_});
  ctx.set_timer(RetryTimeout{slot}, retry_);

  // If the receiver has passed the slot on and shut down, the latest owner can answer in its place.
  const NodeId owner = owner_of(map_, slot);
  if (owner != receiver && owner != ctx.id()) ctx.send(owner, TransferQuery{slot, next_move});
}

void SlotStore::on(const RetryTimeout& timer, SlotStoreContext& ctx) {
  send_slot(timer.slot, ctx);
}

void SlotStore::on(const Transfer& transfer, NodeId from, SlotStoreContext& ctx) {
  const Slot slot = transfer.slot;
  adopt_map(transfer.map, ctx);

  // Accept a new move even if our map disagrees, since the sender can't retract its promise.
  if (transfer.moves > moves_of(slot)) {
    write(SlotInstalled{slot, transfer.moves, transfer.contents}, ctx);
    ctx.emit(SlotGained{slot});
    ctx.cancel_timer(RetryTimeout{slot});  // in case it is back before we saw the acknowledgment
  }

  // Acknowledge an old move too, because our first acknowledgment may have been lost.
  ctx.send(from, TransferAck{slot, transfer.moves});
  give_away_slots(ctx);
}

/// A later move of the slot couldn't exist unless the one in question had arrived.
void SlotStore::on(const TransferQuery& query, NodeId from, SlotStoreContext& ctx) {
  if (moves_of(query.slot) >= query.moves) ctx.send(from, TransferAck{query.slot, query.moves});
}

/// The sender doesn't matter, as it can be either the receiver or a node that we have queried.
void SlotStore::on(const TransferAck& ack, NodeId, SlotStoreContext& ctx) {
  if (!has_promised(ack.slot)) return;
  if (ack.moves != moves_of(ack.slot) + 1) return;  // from an earlier move

  write(SlotDropped{ack.slot}, ctx);
  ctx.cancel_timer(RetryTimeout{ack.slot});
}

bool SlotStore::serves(Slot slot) const {
  return held_.contains(slot) && !has_promised(slot);
}

bool SlotStore::has_promised(Slot slot) const {
  return held_.contains(slot) && held_.at(slot).promised_to.has_value();
}

Moves SlotStore::moves_of(Slot slot) const {
  return moves_.contains(slot) ? moves_.at(slot) : 0;
}

std::vector<Slot> SlotStore::served() const {
  std::vector<Slot> slots;
  for (const auto& [slot, held] : held_) {
    if (!held.promised_to) slots.push_back(slot);
  }
  return slots;
}

std::vector<Slot> SlotStore::held() const {
  return held_ | std::views::keys | std::ranges::to<std::vector>();
}

}  // namespace octet::slots
