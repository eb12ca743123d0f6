#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "runtime/operators.h"
#include "stage3-partitioning/api/slots.h"

/// A leaderless store modeled on Dynamo (DeCandia et al. 2007; "§" refers to that paper). Any node
/// can coordinate requests for any key. A key has N replicas, one in each slot of its partition; a
/// write needs W of them and a read needs R. When two clients write a key without having seen each
/// other's value, the store keeps both. These *siblings* remain until a client that has seen them
/// all writes again (§4.4).
///
/// Nodes can crash and restart with whatever they have persisted, and messages may be lost,
/// duplicated, delayed or reordered. You design the messages.
namespace octet::store {

using operators::operator==, operators::operator<<;

using slots::Epoch;
using slots::Slot;
using slots::SlotMap;

struct Config {
  /// Initial slot assignment, with N replicas of each partition.
  SlotMap initial_map;
  /// R: how many replicas must respond to a read, from 1 to N. Two replicas on the same node count
  /// as one.
  std::size_t reads = 2;
  /// W: how many replicas must have a write on disk before it is Stored, from 1 to N. Two replicas
  /// on the same node count as one.
  std::size_t writes = 2;
  /// Whether quorums are sloppy (§4.6), meaning that other nodes in the map stand in for owners
  /// that do not respond. Such a *fallback* keeps the write as a *hint* and later hands it off to
  /// the owner. In a strict quorum, only the owners of the key's slots count.
  bool sloppy = false;
  /// Time within which every request has to produce a response.
  Duration request_timeout = std::chrono::seconds(1);
  /// How long a node waits for a response before it resends a message, possibly to another node.
  Duration retry_interval = std::chrono::milliseconds(100);
  /// How often each node compares its replicas with those of other nodes and offers its hints to
  /// the owners (§4.6, §4.7). A node does not retry these messages any sooner, because the
  /// recipient may be down for days.
  Duration repair_interval = std::chrono::seconds(1);
  /// No more keys are added to a message of hints or repairs once it has reached this many bytes
  /// (3f.5). At least 1.
  std::size_t max_batch_bytes = 1024 * 1024;
  bool operator==(const Config&) const = default;
};

/// How consistent a request has to be (3g).
enum class Level : std::uint8_t {
  /// Uses the configured quorums of R and W replicas.
  eventual,
  /// Reads reflect whatever their *session* has previously read or written, along with the
  /// dependencies of those values, across all keys.
  causal,
  /// Linearizable for each key (Herlihy and Wing 1990), as long as only strong requests write it,
  /// and none of them carries the context of a weaker read (3g.1).
  strong,
};

// Requests. The application chooses the numbers and never reuses one within an incarnation of the
// node.

/// Reads a key (keys and values are arbitrary bytes). Only the causal level uses `session`, which
/// has to be empty or come from an earlier causal response; if it is malformed, the response is
/// Failed.
struct Get {
  std::uint64_t number = 0;
  std::string key;
  Level level = Level::eventual;
  std::string session = {};
  bool operator==(const Get&) const = default;
};

/// Writes a value, replacing exactly the values that `context` has seen (3e.2). The context has to
/// be empty or come from a GetResult for this key; if it is malformed, the response is Failed.
/// Strong writes replace all the values found on a majority without needing a context, and you may
/// either use or ignore one that is supplied.
struct Put {
  std::uint64_t number = 0;
  std::string key;
  std::string value;
  std::string context = {};
  Level level = Level::eventual;
  std::string session = {};
  bool operator==(const Put&) const = default;
};

/// Like Put, but deletes the values that `context` has seen.
struct Delete {
  std::uint64_t number = 0;
  std::string key;
  std::string context = {};
  Level level = Level::eventual;
  std::string session = {};
  bool operator==(const Delete&) const = default;
};

/// Delivers a map from the operator, which is ignored if the node already knows a newer one.
struct NewMap {
  SlotMap map;
  bool operator==(const NewMap&) const = default;
};

// Responses, of which every request produces exactly one.

/// Response to a Get, with a context that has seen all the returned values (3e.4). At the strong
/// level there is at most one value, and the context may also have seen the siblings that this
/// value supersedes. At the causal level, pass the `session` of a GetResult or Stored on to the
/// next request.
struct GetResult {
  std::uint64_t number = 0;
  std::vector<std::string> values;  // siblings in byte order; empty if the key has no value
  std::string context;
  std::string session = {};
};
/// Confirms that the Put or Delete is durable on as many replicas as its level requires.
struct Stored {
  std::uint64_t number = 0;
  std::string session = {};
};
/// Reports that the request didn't reach enough replicas for its level (3e.6) or carried an invalid
/// context or session. This guarantees that a write has not taken effect and never will; if any
/// replica might have stored it, respond with Unknown instead.
struct Failed {
  std::uint64_t number = 0;
};
/// Reports that the Put or Delete might have taken effect, might do so later, or might never do so.
struct Unknown {
  std::uint64_t number = 0;
};

using Input = std::variant<Get, Put, Delete, NewMap>;
using Output = std::variant<GetResult, Stored, Failed, Unknown>;

/// Contents of a node, mapping each key to its siblings in byte order (none for a deleted key).
struct View {
  using Keys = std::map<std::string, std::vector<std::string>>;
  Epoch epoch{};               // of the newest map that this node knows
  std::map<Slot, Keys> slots;  // the slots that this node serves
  std::map<Slot, Keys> hints;  // writes held for the owners of these slots
};

}  // namespace octet::store
