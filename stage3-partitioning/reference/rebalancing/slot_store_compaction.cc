#include "slot_store.h"

/// Log compaction, which replaces the records on disk once most of them are obsolete.
namespace octet::slots {
namespace {

/// Size, in keys and records, below which the log isn't worth compacting.
constexpr std::size_t small_log = 64;

}  // namespace

void SlotStore::maybe_compact(SlotStoreContext& ctx) {
  // Wait until three quarters of the log are obsolete, which keeps the amortized cost low.
  if (log_size_ < small_log + 4 * live_size()) return;
  ctx.compact(compacted_log());
  log_size_ = live_size();
}

std::vector<SlotStoreProtocol::Record> SlotStore::compacted_log() const {
  std::vector<Protocol::Record> log = {MapAdopted{map_}};
  for (const auto& [slot, moves] : moves_) {
    const auto position = held_.find(slot);
    if (position == held_.end()) {
      log.emplace_back(SlotDropped{slot, moves});
      continue;
    }
    const Held& held = position->second;
    log.emplace_back(SlotInstalled{slot, moves, held.contents});
    if (held.promised_to) log.emplace_back(Promised{slot, *held.promised_to});
  }
  return log;
}

std::size_t SlotStore::live_size() const {
  std::size_t size = 1 + moves_.size();  // 1 for the slot map
  for (const auto& [slot, held] : held_) size += held.contents.size() + (held.promised_to ? 1 : 0);
  return size;
}

}  // namespace octet::slots
