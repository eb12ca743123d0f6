#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "runtime/operators.h"
#include "stage4-raft/api/raft.h"

/// Types for a key-value store built on a replicated log.
///
/// Servers and clients are nodes, connected by a network that can lose, duplicate, delay and
/// reorder messages. You design the contents of these messages yourself.
///
/// The store is linearizable: each operation takes effect at a single instant between invocation
/// and completion (Herlihy and Wing 1990), and only once, no matter how often the client retries
/// (§8; dissertation, §6.3).
namespace octet::kv {

using operators::operator==, operators::operator<<;

using consensus::Index;

// Keys and values are arbitrary bytes, and a key that was never written has the empty value.

struct Get {
  std::string key;
  bool operator==(const Get&) const = default;
};
struct Put {
  std::string key;
  std::string value;
  bool operator==(const Put&) const = default;
};
/// Appends `value` to the current value of the key.
struct Append {
  std::string key;
  std::string value;
  bool operator==(const Append&) const = default;
};
/// Compare and swap: sets the key to `value` if its current value is `expected`.
struct Cas {
  std::string key;
  std::string expected;
  std::string value;
  bool operator==(const Cas&) const = default;
};
using Operation = std::variant<Get, Put, Append, Cas>;

/// Result of a Get, holding the key's current value.
struct Value {
  std::string value;
  bool operator==(const Value&) const = default;
};
/// Result of a Put or an Append.
struct Stored {
  bool operator==(const Stored&) const = default;
};
/// Result of a compare-and-swap (Cas), indicating whether the key had the expected value.
struct Swapped {
  bool swapped = false;
  bool operator==(const Swapped&) const = default;
};
using Result = std::variant<Value, Stored, Swapped>;

struct ClientConfig {
  std::vector<NodeId> servers;
  /// How long a client waits for a response before retrying, possibly at another server.
  Duration retry_interval = std::chrono::milliseconds(200);
  /// Time limit within which every call must complete as Done, Failed or Unknown.
  Duration request_timeout = std::chrono::seconds(10);
  /// Maximum combined size of an operation's key and values. Larger operations fail at the client
  /// without being sent.
  std::size_t max_bytes = 1024 * 1024;
  bool operator==(const ClientConfig&) const = default;
};

/// Input with which the application invokes an operation. Several calls can be in flight, and may
/// take effect in any order. Call numbers increase but restart at 1 after a client crash, and calls
/// from the previous incarnation never receive a response.
struct Call {
  std::uint64_t number = 0;
  Operation operation;
  bool operator==(const Call&) const = default;
};

// Each call completes with one of the following three outcomes.

/// Reports that the operation has taken effect.
struct Done {
  std::uint64_t number = 0;
  Result result;
};
/// Reports that the operation has not taken effect and never will.
struct Failed {
  std::uint64_t number = 0;
};
/// Reports that the operation might or might not have taken effect, and could still do so later.
struct Unknown {
  std::uint64_t number = 0;
};

using ClientInput = std::variant<Call>;
using ClientOutput = std::variant<Done, Failed, Unknown>;

/// Observable state of a key-value server. Graders never inspect the state of clients.
struct View {
  consensus::Status log;
  Index applied{};                            // `values` reflects the log up to this index
  std::map<std::string, std::string> values;  // omits keys whose value is empty
};

}  // namespace octet::kv
