#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"
#include "runtime/strong_number.h"

/// Part 3c: a leader and its followers replicate a single log of writes. The leader accepts writes,
/// appends them to its log and sends them to the followers. It acknowledges a write once enough
/// replicas have it on disk.
///
/// Replicas do not hold elections. Instead, an external *operator* decides when a new leader is
/// needed and sends a FailOver with a new epoch to any running replica. The replicas then work out
/// which of them has every acknowledged write, and that one becomes the leader.
///
/// Replicas can crash and restart with whatever they have persisted, and messages may be lost,
/// duplicated, delayed or reordered. You design the messages and records. Numbers in parentheses
/// refer to the rules of lesson 3c.
namespace octet::single_leader {

using operators::operator==, operators::operator<<;

/// Numbers the periods between failovers. Epoch 0 precedes the first failover and has no leader,
/// whereas every other epoch has at most one (3c.4).
enum class Epoch : std::uint64_t { max = UINT64_MAX };

/// Position in the log, where the first entry has index 1.
enum class Index : std::uint64_t { max = UINT64_MAX };

constexpr Index operator+(Index index, std::uint64_t count) {
  return Index{static_cast<std::uint64_t>(index) + count};
}
/// Wraps around below 0, since indexes are unsigned.
constexpr Index operator-(Index index, std::uint64_t count) {
  return Index{static_cast<std::uint64_t>(index) - count};
}
/// Returns the distance between two positions, which requires from <= to.
constexpr std::uint64_t operator-(Index to, Index from) {
  return static_cast<std::uint64_t>(to) - static_cast<std::uint64_t>(from);
}

struct Config {
  std::vector<NodeId> replicas = {};  // all replicas, this one included
  /// Number of replicas, including the leader, that have to persist a write before it is
  /// acknowledged (3c.1). Setting this to 1 makes replication *asynchronous*, so that a failover
  /// can lose acknowledged writes.
  std::size_t min_replicas = 2;
  /// How long a replica waits for a response before resending a message. Leaders also contact each
  /// follower at least this often.
  Duration retry_interval = std::chrono::milliseconds(100);
  std::size_t max_entries = 100;        // most log entries in one message (3c.9)
  std::size_t max_waiting_reads = 100;  // per replica; further reads get Busy (3c.7)
  bool operator==(const Config&) const = default;
};

// Writes. A value is a counter if it is a decimal number, with a minus sign if negative. Add treats
// a missing key or a non-numeric value as 0. Sums wrap around at 64 bits and are shown as signed
// numbers. How Add treats "+5", "007", " 5" and out-of-range numbers is up to you.

struct Put {
  std::string key;
  std::string value;
  bool operator==(const Put&) const = default;
};
struct Add {
  std::string key;
  std::int64_t amount = 0;
  bool operator==(const Add&) const = default;
};
using Write = std::variant<Put, Add>;

struct Entry {
  Epoch epoch{};               // epoch of the leader that appended this entry
  std::optional<Write> write;  // empty for a no-op entry that a leader adds on its own
  bool operator==(const Entry&) const = default;
};

/// Records that a client has seen every write up to this log entry (session guarantees, Terry et
/// al. 1994). New clients use the empty token, with index 0.
struct Token {
  Epoch epoch{};  // of the entry at `index`
  Index index{};
  auto operator<=>(const Token&) const = default;
};

// Inputs. Requests are identified by `number`, which the application doesn't reuse while the
// replica is up but which restarts from 1 after a crash. Requests at different replicas can share a
// number.

/// Submits a client's write, to which the response is Acknowledged or NotLeader. If the leader
/// crashes or is replaced first, there might be no response, leaving it unknown whether the write
/// is in the log.
struct Submit {
  std::uint64_t number = 0;
  Write write;
  bool operator==(const Submit&) const = default;
};
/// Reads a key at this replica, which responds with Value, Lost or Busy (3c.7).
struct Read {
  std::uint64_t number = 0;
  std::string key;
  Token seen = {};  // the response must reflect every write that this token covers
  bool operator==(const Read&) const = default;
};
/// Operator's command to choose a leader for this epoch, which is ignored if the replica has
/// already seen this epoch or a later one.
///
/// Otherwise the replica coordinates the failover, resending unanswered messages until there is a
/// leader or it learns of a later epoch (3c.10).
///
/// If several replicas receive the command or a recipient crashes, the epoch can end up without a
/// leader, in which case the operator will retry with a higher epoch.
struct FailOver {
  Epoch epoch{};
  bool operator==(const FailOver&) const = default;
};

// Outputs.

/// Confirms that the write is on the disks of at least Config::min_replicas replicas.
struct Acknowledged {
  std::uint64_t number = 0;
  Token token;  // covers this write
};
/// Rejects a write because this replica isn't the leader, guaranteeing that the write has not taken
/// effect and never will (3c.11).
struct NotLeader {
  std::uint64_t number = 0;
  std::optional<NodeId> leader = {};  // the current leader, if this replica knows it
};
/// Result of a read, reflecting every write that the request's token covers.
struct Value {
  std::uint64_t number = 0;
  std::optional<std::string> value;  // empty if the key has no value
  Token token;                       // covers both this value and the request's token
};
/// Reports that a failover has discarded the entry named by the read's token: a later leader's log
/// is shorter or holds a different entry at that index. This can happen only with min_replicas 1.
/// Since another failover could restore the entry, the outcome of that write is unknown. A replica
/// that is merely lagging lets the read wait instead of responding with Lost.
struct Lost {
  std::uint64_t number = 0;
};
/// Rejects a read that would have to wait when Config::max_waiting_reads reads are already waiting
/// at this replica.
struct Busy {
  std::uint64_t number = 0;
};

using Input = std::variant<Submit, Read, FailOver>;
using Output = std::variant<Acknowledged, NotLeader, Value, Lost, Busy>;

enum class Role : std::uint8_t { follower, leader };

/// State that a replica exposes to the graders, where `log` points into the replica's own log.
struct View {
  Role role = Role::follower;
  Epoch epoch{};                    // latest epoch seen; 0 before the first FailOver
  std::span<const Entry> log = {};  // the whole log, from index 1
  /// Index of the last entry reflected in `values` (3c.3), which is allowed to reset to 0 on a
  /// restart.
  Index applied{};
  std::map<std::string, std::string> values;
};

}  // namespace octet::single_leader
