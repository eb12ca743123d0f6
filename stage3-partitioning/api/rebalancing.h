#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>

#include "runtime/operators.h"
#include "stage3-partitioning/api/slots.h"

/// Part 3b: servers store the slots of a map that has one replica per partition. When the map
/// changes, slots move to other servers while clients keep using them. At any moment, at most one
/// server serves a given slot (3b.2). Dynamo moves its partitions in a similar way (DeCandia et al.
/// 2007, §4.9).
///
/// The *operator* creates the maps and sends them to the servers, which may receive them late, out
/// of order, or never. Servers can crash and restart with whatever they have persisted, and
/// messages may be lost, duplicated, delayed or reordered. You design the messages and records.
/// Numbers in parentheses refer to the rules of lesson 3b.
namespace octet::rebalancing {

using operators::operator==, operators::operator<<;

using slots::Epoch;
using slots::Slot;
using slots::SlotMap;

struct Config {
  SlotMap initial_map;  // initial owners of the slots, which all start out empty
  /// How long a server waits for a response before it resends a message.
  Duration retry_interval = std::chrono::milliseconds(100);
  bool operator==(const Config&) const = default;
};

// Operations. Keys and values are arbitrary bytes. Each key has a version, which starts at 0 and
// increases by one with every write, even a Delete of a key that has no value (3b.3).

struct Get {
  std::string key;
  bool operator==(const Get&) const = default;
};
struct Put {
  std::string key;
  std::string value;
  /// Expiry time of the value on the server's wall clock. Expiring doesn't change the key's
  /// version.
  std::optional<WallTime> expires = {};
  bool operator==(const Put&) const = default;
};
/// Appends to the value without changing its expiry time. If the key has no value, this creates one
/// that doesn't expire.
struct Append {
  std::string key;
  std::string value;
  bool operator==(const Append&) const = default;
};
struct Delete {
  std::string key;
  bool operator==(const Delete&) const = default;
};
using Operation = std::variant<Get, Put, Append, Delete>;

/// Result of a Get.
struct Found {
  std::optional<std::string> value;  // empty if the key has no value
  std::uint64_t version = 0;
  bool operator==(const Found&) const = default;
};
/// Result of a write.
struct Written {
  std::uint64_t version = 0;  // the key's new version
  bool operator==(const Written&) const = default;
};
using Result = std::variant<Found, Written>;

/// Identifies a request. Clients have one request in flight at a time and use increasing numbers,
/// which can start anywhere, including at 0.
///
/// If no response arrives, the client will retry with the same id, possibly at another server, and
/// the operation must still take effect only once (3b.3). After Done, the client won't resend this
/// or an earlier number, although older retries can still be in flight; the server has to respond
/// to those, but any response will do. If a server defers a request, it must not execute it once
/// the client has moved on to a later number.
struct RequestId {
  std::uint64_t client = 0;
  std::uint64_t number = 0;
  auto operator<=>(const RequestId&) const = default;
};

// Inputs.

/// Delivers a map from the operator, which is ignored if the server knows a later one (3b.5).
struct NewMap {
  SlotMap map;
  bool operator==(const NewMap&) const = default;
};
struct Request {
  RequestId id;
  Operation operation;
  bool operator==(const Request&) const = default;
};

// Outputs. Unless it crashes first, a server responds to each Request exactly once.

/// Reports that the operation has taken effect, either now or when the request first arrived.
struct Done {
  RequestId id;
  Result result;
  bool operator==(const Done&) const = default;
};
/// Reports that the key's slot isn't served here. This Request has had no effect and never will,
/// although an earlier one with the same id might have.
struct NotOwner {
  RequestId id;
  SlotMap map;  // the latest map that this server has
  bool operator==(const NotOwner&) const = default;
};

using Input = std::variant<NewMap, Request>;
using Output = std::variant<Done, NotOwner>;

/// State that a server exposes to the graders.
struct View {
  struct Held {
    bool serves = false;     // false while the server is handing the slot off
    std::uint64_t keys = 0;  // for display only; may include deleted and expired keys
  };
  Epoch epoch{};  // epoch of the latest map that this server has
  /// Slots whose data is stored here. If there are none, the server can be shut down.
  std::map<Slot, Held> held;
};

}  // namespace octet::rebalancing
