#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "runtime/operators.h"
#include "stage3-partitioning/api/slots.h"
#include "stage4-raft/api/kv.h"

/// Parts 5h and 5i: a key-value store that is sharded across replica *groups*, each running one
/// Raft log. The *controllers* form a separate group that decides which group owns each *shard*.
///
/// Servers, controllers and clients can crash and restart with their persisted records, and
/// messages can be lost, duplicated, delayed and reordered. You design the messages and records
/// yourself. Numbers in parentheses refer to the rules of lessons 5h and 5i.
namespace octet::shards {

using operators::operator==, operators::operator<<;

/// Identifies a group. No node has this id, so it can't be used to address a message.
using Group = NodeId;

/// Shard map, which reuses stage 3's slot map with one replica per partition. Each slot is a shard
/// and is owned by a group.
using Map = slots::SlotMap;
using Shard = slots::Slot;
using slots::Epoch;

/// Returns the shard that contains `key`, which is the same in every epoch. `map` must not be
/// empty.
inline Shard shard_of(const Map& map, std::string_view key) {
  return slots::slot_of(map, slots::partition_of(map, key), 0);
}

/// Static configuration shared by all nodes of a store.
struct Config {
  std::vector<NodeId> controllers;
  /// Servers of every group that could ever own a shard. Groups without shards might be down.
  std::map<Group, std::vector<NodeId>> groups;
  Map initial_map;         // initial owners of the shards, which start out empty
  raft::Config raft = {};  // options for each group's Raft; you need to fill in `servers`
  /// How long a node waits for a response before retransmitting.
  Duration retry_interval = std::chrono::milliseconds(100);
  /// Time limit within which every call must complete (5h.2).
  Duration request_timeout = std::chrono::seconds(10);
  /// Suggested number of entries between snapshots, if your Raft supports them (not tested).
  std::uint64_t snapshot_interval = 10'000;
  bool operator==(const Config&) const = default;
};

// Changes to the shard map, which refer only to existing shards and to groups in Config::groups.

/// Rebalances all shards across a nonempty set of groups, using slots::plan() from part 3b (5h.3).
struct SetGroups {
  std::set<Group> groups;
  bool operator==(const SetGroups&) const = default;
};
/// Assigns one shard to a group, possibly the current owner, without affecting other shards.
struct Move {
  Shard shard{};
  Group to;
  bool operator==(const Move&) const = default;
};
using Change = std::variant<SetGroups, Move>;

// Transactions (part 5i).

/// Conditional transaction on one or more keys. If every key in `expected` has the listed value,
/// all steps take effect atomically and in order, and otherwise none does (5i.1).
struct Transaction {
  std::map<std::string, std::string> expected = {};
  std::vector<kv::Operation> steps = {};
  bool operator==(const Transaction&) const = default;
};
/// Result of a transaction whose steps all took effect. A failed Cas does not cause an abort.
struct Committed {
  std::vector<kv::Result> results;  // one for each step
  bool operator==(const Committed&) const = default;
};
/// Result of a transaction that had no effect because `key` held the unexpected `value`.
struct Rejected {
  std::string key;
  std::string value;
  bool operator==(const Rejected&) const = default;
};

// The input and the outputs of a client.

using Operation = std::variant<kv::Operation, Change, Transaction>;

/// For a Change, the result is the new shard map.
using Result = std::variant<kv::Result, Map, Committed, Rejected>;

/// Input with which the application invokes an operation. Several calls can be in flight, and may
/// take effect in any order. Call numbers increase but restart at 1 after a client crash, and calls
/// from the previous incarnation never receive a response.
struct Call {
  std::uint64_t number = 0;
  Operation operation;
  bool operator==(const Call&) const = default;
};

/// Reports that the operation has taken effect exactly once, with this result.
struct Done {
  std::uint64_t number = 0;
  Result result;
};
/// Reports that no response arrived within request_timeout, in which case the operation might or
/// might not have taken effect, and could still do so later.
using kv::Unknown;

using ClientInput = std::variant<Call>;
using ClientOutput = std::variant<Done, Unknown>;

/// State of a server or controller, as observed by the graders.
struct View {
  struct Held {
    bool serves = false;     // false if the group stores a copy without serving calls
    std::uint64_t keys = 0;  // number of keys in the shard, for display only
  };
  bool leads = false;     // whether this server believes that it is the leader
  raft::Index applied{};  // `held` reflects the group's log up to this index
  /// Shards stored on this server, including empty shards. Controllers don't hold any.
  std::map<Shard, Held> held = {};
};

}  // namespace octet::shards
