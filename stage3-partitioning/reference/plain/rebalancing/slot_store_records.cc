#include "slot_store.h"

/// Persistence for the slot store. New and recovered records go through the same functions, which
/// ensures that a restart rebuilds the state that we had.
namespace octet::slots {

void SlotStore::recover(std::span<const Protocol::Record> records, NodeId self) {
  // The log begins with the initial map, under which our slots are empty and have never moved.
  for (std::uint32_t i = 0; i < map_.owners.size(); ++i) {
    if (map_.owners[i] == self) apply(SlotInstalled{.slot = Slot{i}});
  }

  for (const Protocol::Record& record : records) {
    std::visit([&](const auto& content) { apply(content); }, record);
  }
}

void SlotStore::write(const Protocol::Record& record, SlotStoreContext& ctx) {
  std::visit([&](const auto& content) { apply(content); }, record);
  ctx.persist(record);
}

void SlotStore::apply(const MapAdopted& adopted) {
  map_ = adopted.map;
}

void SlotStore::apply(const KeyStored& stored) {
  held_.at(stored.slot).contents[stored.key] = stored.state;
}

void SlotStore::apply(const Promised& promised) {
  held_.at(promised.slot).promised_to = promised.to;
}

void SlotStore::apply(const SlotInstalled& installed) {
  moves_[installed.slot] = installed.moves;
  held_[installed.slot] = Held{.contents = installed.contents};
}

void SlotStore::apply(const SlotDropped& dropped) {
  held_.erase(dropped.slot);  // the move number stays, so that we recognize delayed transfers
}

}  // namespace octet::slots
