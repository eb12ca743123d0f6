#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>

#include "stage3-partitioning/api/slots.h"

namespace octet::slots {

/// Maps each key of a slot to its state, which is opaque to the slot store.
using Contents = std::map<std::string, std::string>;

/// Number of times that a slot has moved, which uniquely identifies each move of that slot.
using Moves = std::uint64_t;

// Inputs from the enclosing node.

/// Delivers a map from the operator.
struct NewMap {
  SlotMap map;
};
/// Stores the new state of a key in a slot, which must be served here.
struct StoreKey {
  Slot slot{};
  std::string key;
  std::string state;
};

// Outputs.

/// Reports that the slot is now served here. This isn't emitted for slots that are present at
/// startup.
struct SlotGained {
  Slot slot{};
};
/// Reports that the slot is no longer served here.
struct SlotLost {
  Slot slot{};
};

// Messages.

/// Hands an entire slot to the receiver as move number `moves`, along with the sender's latest map.
struct Transfer {
  Slot slot{};
  Moves moves = 0;
  Contents contents;
  SlotMap map;
};
/// Confirms that the move is durable, although the slot might have moved on since.
struct TransferAck {
  Slot slot{};
  Moves moves = 0;
};
/// Asks for a TransferAck if the receiver has had this move or a later one.
struct TransferQuery {
  Slot slot{};
  Moves moves = 0;
};

/// Time to resend a promised slot.
struct RetryTimeout {
  Slot slot{};
};

// Records, which recovery replays in order on top of the initial map.

struct MapAdopted {
  SlotMap map;
};
struct KeyStored {
  Slot slot{};
  std::string key;
  std::string state;
};
/// Commits us to transferring the slot to `to`, regardless of later maps.
struct Promised {
  Slot slot{};
  NodeId to;
};
/// Makes us the slot's server, replacing any older contents and promise.
struct SlotInstalled {
  Slot slot{};
  Moves moves = 0;
  Contents contents = {};
};
/// Deletes the contents of a slot that has reached its new owner.
struct SlotDropped {
  Slot slot{};
};

struct SlotStoreProtocol : ProtocolDefaults {
  using Message = std::variant<Transfer, TransferAck, TransferQuery>;
  using Timer = std::variant<RetryTimeout>;
  using Input = std::variant<NewMap, StoreKey>;
  using Output = std::variant<SlotGained, SlotLost>;
  using Record = std::variant<MapAdopted, KeyStored, Promised, SlotInstalled, SlotDropped>;
};
using SlotStoreContext = octet::Context<SlotStoreProtocol>;

}  // namespace octet::slots
