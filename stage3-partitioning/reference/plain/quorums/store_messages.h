#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "stage3-partitioning/api/store.h"
#include "versions.h"

namespace octet::store {

/// Uniquely identifies a coordinator's request. Since request numbers are reused after a crash, we
/// need the incarnation to recognize stale responses.
struct RequestId {
  std::uint64_t incarnation = 0;
  std::uint64_t number = 0;
  auto operator<=>(const RequestId&) const = default;
};

/// Requests the key's state from the slot's owner or from a fallback.
struct ReadReplica {
  RequestId id;
  Slot slot{};
  std::string key;
  bool fallback = false;
};
struct ReadReplicaReply {
  RequestId id;
  Slot slot{};
  Siblings copy;
};

/// Tells the receiver to merge `copy` into its state and respond once the result is durable.
struct WriteReplica {
  RequestId id;
  Slot slot{};
  std::string key;
  Siblings copy;
  bool fallback = false;
};
struct WriteReplicaReply {
  RequestId id;
  Slot slot{};
};

/// Rejects a request for a slot that the sender doesn't serve, passing along the sender's latest
/// map.
struct NotServed {
  SlotMap map;
};

}  // namespace octet::store
