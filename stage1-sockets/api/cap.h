#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "runtime/operators.h"

/// Types for a register with two replicas, which have to choose between consistency and
/// availability during a network partition (CAP: Gilbert and Lynch 2002). Quorums use weighted
/// voting (Gifford 1979), in which a replica with more than half of the votes is a majority by
/// itself.
///
/// Messages between the replicas can be lost, duplicated, delayed and reordered. Rules 1e.1 to 1e.5
/// specify what clients are allowed to observe.
namespace octet::sockets {

using operators::operator==, operators::operator<<;

/// How a replica handles a client request when the peer is unreachable.
enum class Choice {
  consistency,   // rejects the request, unless it is a majority by itself
  availability,  // responds using its local copy
};

struct RegisterConfig {
  std::uint32_t id = 0;  // differs from the peer's id
  Choice choice = Choice::consistency;
  std::uint32_t votes = 1;
  std::uint32_t peer_votes = 1;
};

/// Uniquely identifies a client request at one replica. ID 0 is reserved for messages sent by
/// exchange().
using RequestId = std::uint64_t;

/// Orders writes by counter, using the writer's ID to break ties (last writer wins).
struct Version {
  std::uint64_t counter = 0;
  std::uint32_t writer = 0;  // the id of the replica that accepted the write
  auto operator<=>(const Version&) const = default;
};

/// One replica's copy of the register, whose value is empty until the first write.
struct Versioned {
  std::string value;
  Version version;
  bool operator==(const Versioned&) const = default;
};

// The messages between replicas (Attiya, Bar-Noy and Dolev 1995). `request` is copied from each
// request into its response.
struct Query {  // requests the peer's copy
  RequestId request = 0;
};
struct QueryReply {  // response to Query
  RequestId request = 0;
  Versioned stored;
};
struct Update {  // tells the peer to store this copy unless the peer's copy is newer
  RequestId request = 0;
  Versioned stored;
};
struct UpdateAck {  // response to Update
  RequestId request = 0;
};
using PeerMessage = std::variant<Query, QueryReply, Update, UpdateAck>;

/// The result that a client receives, exactly once per request.
struct Response {
  bool available = false;  // false if rejected; a rejected write can still take effect
  std::string value = {};  // the value read; empty for a write or a rejected request
  bool operator==(const Response&) const = default;
};

/// Actions requested by a replica, which the caller will perform in order.
struct RegisterEffects {
  std::vector<PeerMessage> to_peer;
  std::vector<std::pair<RequestId, Response>> to_clients;
};

}  // namespace octet::sockets
