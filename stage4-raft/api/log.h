#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"
#include "runtime/strong_number.h"

/// Interface of a replicated log, in which several servers agree on one sequence of commands
/// despite crashes and network partitions. The application submits a command by passing Propose to
/// a server, and every server reports the command as Committed.
///
/// Raft and the three challenge protocols share these types. You design the messages and records
/// yourself, assuming a network that can lose, duplicate, delay and reorder messages.
namespace octet::consensus {

using operators::operator==, operators::operator<<;

/// Identifies an attempt to lead; each term has at most one leader. The same concept is called a
/// ballot in Paxos, a view in Viewstamped Replication, and an epoch in ZAB.
enum class Term : std::uint64_t { max = UINT64_MAX };

/// Identifies an entry by position in the log.
enum class Index : std::uint64_t { max = UINT64_MAX };

/// Returns the term that is `count` terms later.
constexpr Term operator+(Term term, std::uint64_t count) {
  return Term{static_cast<std::uint64_t>(term) + count};
}
/// Returns the index that is `count` entries later.
constexpr Index operator+(Index index, std::uint64_t count) {
  return Index{static_cast<std::uint64_t>(index) + count};
}
/// Returns the index that is `count` entries earlier, wrapping around below 0.
constexpr Index operator-(Index index, std::uint64_t count) {
  return Index{static_cast<std::uint64_t>(index) - count};
}
/// Returns the distance between two indexes, which requires from <= to.
constexpr std::uint64_t operator-(Index to, Index from) {
  return static_cast<std::uint64_t>(to) - static_cast<std::uint64_t>(from);
}

/// Log entry. Leaders may append no-op entries with an empty command, which are not reported as
/// Committed.
struct Entry {
  Term term{};  // term in which the entry was created, preserved by later leaders
  std::string command;
  bool operator==(const Entry&) const = default;
};

/// Input that proposes a nonempty command. Proposing the same command twice appends two entries.
struct Propose {
  std::string command;
  bool operator==(const Propose&) const = default;
};

/// Output that rejects a proposal because this server is not the leader or is transferring
/// leadership. The command is not in any log, and never will be.
struct NotLeader {
  std::string command;
  std::optional<NodeId> leader = {};  // the current leader, if this server knows one
};

/// Output reporting that an entry is committed, meaning that no later leader will replace it. Each
/// incarnation of a server reports all committed entries exactly once and in order, starting from
/// the beginning of the log and skipping entries with an empty command.
struct Committed {
  Index index{};
  Term term{};
  std::string command;
  bool operator==(const Committed&) const = default;
};

/// Only a leader accepts proposals. A candidate is a server that is looking for a new leader or
/// trying to become one.
enum class Role : std::uint8_t { follower, candidate, leader };

// The rest of this file is for the store of 4d, and for the challenges 4j to 4l.

/// Selects the consensus protocol that replicates the log.
enum class Algorithm : std::uint8_t { raft, multi_paxos, vr, zab };

/// Protocol-independent summary of a server's state, for use by the application.
struct Status {
  Role role = Role::follower;
  Term term{};                 // latest term that this server has joined
  Index last_index{};          // last entry stored, whether or not committed
  Index commit_index{};        // entries up to here have been reported as Committed
  bool is_recovering = false;  // the server lost its state and is not yet participating
};

/// Server configuration for 4j to 4l. See raft::Config for Raft's additional options.
struct Config {
  std::vector<NodeId> servers;  // all servers, including this one, in the same order everywhere
  /// A server looks for a new leader when the current one has been silent for between
  /// election_timeout and twice that.
  Duration election_timeout = std::chrono::milliseconds(300);
  /// Maximum time between a leader's messages to each of the other servers.
  Duration heartbeat_interval = std::chrono::milliseconds(100);
  /// Suggested limit on the bytes of commands per message, which the tests don't enforce.
  std::size_t max_bytes = 64 * 1024;

  /// Returns the smallest number of servers that forms a majority.
  std::size_t majority() const { return servers.size() / 2 + 1; }
  bool operator==(const Config&) const = default;
};

using Input = std::variant<Propose>;
using Output = std::variant<NotLeader, Committed>;

}  // namespace octet::consensus
