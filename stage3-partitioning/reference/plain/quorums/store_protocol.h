#pragma once

#include <cstdint>
#include <variant>

#include "rebalancing/slot_store.h"
#include "repair/hints.h"
#include "stage3-partitioning/api/store.h"
#include "store_messages.h"

namespace octet::store {

/// Triggers a retry of a request that is still waiting for replicas.
struct RetryTimeout {
  std::uint64_t number = 0;
};

/// Fires when a request has been pending for Config::request_timeout.
struct RequestTimedOut {
  std::uint64_t number = 0;
};

struct Protocol : ProtocolDefaults {
  using Message = std::variant<ReadReplica, ReadReplicaReply, WriteReplica, WriteReplicaReply,
                               NotServed, slots::SlotStoreProtocol::Message>;
  using Timer = std::variant<RetryTimeout, RequestTimedOut, slots::SlotStoreProtocol::Timer>;
  using Input = store::Input;
  using Output = store::Output;
  using Record = std::variant<Hint, slots::SlotStoreProtocol::Record>;
};
using Context = octet::Context<Protocol>;

}  // namespace octet::store
