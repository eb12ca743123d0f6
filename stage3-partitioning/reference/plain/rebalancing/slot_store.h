#pragma once

#include <map>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "slot_store_messages.h"

namespace octet::slots {

/// Persists one node's slots as opaque data and migrates them when the map changes. It runs
/// embedded in another node (octet::inside).
///
/// When the map gives a slot to another node, we *promise* the slot to that node: we stop serving
/// it, persist the promise, and resend the contents until we learn that they are on the new owner's
/// disk. To make delayed transfers harmless, we number each slot's moves and install a transfer
/// only if its number is higher than any that we have had for the slot.
class SlotStore {
 public:
  using Protocol = SlotStoreProtocol;
  using Contents = slots::Contents;

  SlotStore(SlotMap initial_map, Duration retry) : map_(std::move(initial_map)), retry_(retry) {}

  /// Slots that the initial map assigns to this node are here from the start, and are empty.
  void start(std::span<const Protocol::Record> recovered, SlotStoreContext& ctx);

  void on(const NewMap& input, SlotStoreContext& ctx);
  void on(const StoreKey& input, SlotStoreContext& ctx);

  void on(const Transfer& transfer, NodeId from, SlotStoreContext& ctx);
  void on(const TransferAck& ack, NodeId from, SlotStoreContext& ctx);
  void on(const TransferQuery& query, NodeId from, SlotStoreContext& ctx);
  void on(const RetryTimeout& timer, SlotStoreContext& ctx);

  /// Returns the newest map that this node has seen.
  const SlotMap& map() const { return map_; }

  bool serves(Slot slot) const;
  std::vector<Slot> served() const;

  /// Returns all slots stored here, including those promised to another node.
  std::vector<Slot> held() const;
  /// Contents of `slot`, which this node must hold.
  const Contents& contents(Slot slot) const { return held_.at(slot).contents; }

  bool operator==(const SlotStore&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(map_, moves_, held_);
  }

 private:
  struct Held {
    Contents contents;
    std::optional<NodeId> promised_to = {};
    bool operator==(const Held&) const = default;
  };

  // Moves (slot_store.cc).
  void adopt_map(const SlotMap& map, SlotStoreContext& ctx);
  void give_away_slots(SlotStoreContext& ctx);
  void send_slot(Slot slot, SlotStoreContext& ctx);
  bool has_promised(Slot slot) const;
  Moves moves_of(Slot slot) const;

  // Records (slot_store_records.cc).
  void recover(std::span<const Protocol::Record> records, NodeId self);
  void write(const Protocol::Record& record, SlotStoreContext& ctx);
  void apply(const MapAdopted& adopted);
  void apply(const KeyStored& stored);
  void apply(const Promised& promised);
  void apply(const SlotInstalled& installed);
  void apply(const SlotDropped& dropped);

  SlotMap map_;
  Duration retry_;
  std::map<Slot, Moves> moves_;  // latest move number of every slot that we have ever held
  std::map<Slot, Held> held_;
};

}  // namespace octet::slots
