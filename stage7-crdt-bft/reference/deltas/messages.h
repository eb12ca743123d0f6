#pragma once

#include <cstdint>
#include <variant>

#include "dot_kernel.h"
#include "stage7-crdt-bft/api/deltas.h"

/// Messages between neighbors. Each node assigns consecutive sequence numbers to the deltas it
/// applies, whether local or received.
namespace octet::deltas {

/// Carries the join of all unacknowledged deltas, or else the full state.
struct DeltaInterval {
  std::uint64_t up_to = 0;  // sequence number of the latest change included
  crdt::DotKernel payload;
};

/// Cumulatively acknowledges all changes up to and including `up_to`.
struct Ack {
  std::uint64_t up_to = 0;
};

struct SendTimeout {};

/// One numbered change to the state, which also serves as the durable record.
struct Delta {
  std::uint64_t number = 0;
  crdt::DotKernel payload;
  bool operator==(const Delta&) const = default;
};

struct ReplicaProtocol : ProtocolDefaults {
  using Message = std::variant<DeltaInterval, Ack>;
  using Timer = std::variant<SendTimeout>;
  using Input = deltas::Input;
  using Record = std::variant<Delta>;
};
using ReplicaContext = octet::Context<ReplicaProtocol>;

}  // namespace octet::deltas
