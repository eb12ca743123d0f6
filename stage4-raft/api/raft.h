#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "runtime/operators.h"
#include "stage4-raft/api/log.h"

/// Raft replicates a log of commands across several servers despite crashes and network partitions.
///
/// "§" and "Figure" refer to Ongaro and Ousterhout 2014, extended version; "dissertation" refers to
/// Ongaro 2014, "Consensus: Bridging Theory and Practice".
///
/// Servers can crash at any moment and restart with their persisted records, and the network can
/// lose, duplicate, delay and reorder messages. You design the messages and records yourself.
namespace octet::raft {

using operators::operator==, operators::operator<<;

// Types shared by all replicated logs (log.h). In Raft, terms number the elections, and term 0
// precedes the first election (§5.1).
using consensus::Committed;
using consensus::Entry;
using consensus::Index;
using consensus::NotLeader;
using consensus::Propose;
using consensus::Role;
using consensus::Term;

/// How applications read the replicated state machine (dissertation, §6.4).
enum class Reads : std::uint8_t {
  log,    // every read is a command in the log
  index,  // ReadIndex: the leader first confirms its leadership with a majority
  lease,  // the leader serves reads locally while no other server can be elected
};

struct Config {
  std::vector<NodeId> servers;  // all servers of the cluster, including this one
  /// A follower starts an election when it has not heard from a leader for between election_timeout
  /// and twice that (§5.2).
  Duration election_timeout = std::chrono::milliseconds(300);
  /// Maximum time between a leader's messages to each of the other servers.
  Duration heartbeat_interval = std::chrono::milliseconds(100);
  /// Maximum total size of the commands in one message. A command above this limit is sent alone.
  std::size_t max_bytes = 64 * 1024;
  Reads reads = Reads::log;
  /// Bound on clock drift in either direction, in parts per million (less than 1,000,000).
  std::uint32_t max_drift_ppm = 10'000;
  /// Maximum number of reads waiting at a server, beyond which reads are rejected (4e.6).
  std::size_t max_waiting_reads = 10'000;

  // The remaining options belong to the challenges and are disabled by default.

  /// Before starting an election, a server checks whether its peers would vote for it, and doesn't
  /// increment the term until a majority has agreed (dissertation, §9.6).
  bool pre_vote = false;
  /// Maximum number of unacknowledged requests that carry entries, per follower (dissertation,
  /// §10.2.2).
  std::size_t max_in_flight = 1;
  bool operator==(const Config&) const = default;
};

// Inputs from the application, in addition to Propose.

/// Requests a read index, which is how much of the log a read must observe. This input is never
/// used with Reads::log.
///
/// Numbers are unique within an incarnation of the server and restart at 1 after a crash. The
/// server responds once, with ReadAt or NoRead, but is allowed not to respond if it crashes, can't
/// reach enough servers, or forwarded the request to the leader and a message was lost.
struct Read {
  std::uint64_t number = 0;
  bool operator==(const Read&) const = default;
};

/// Requests a leadership transfer to `to`, for example before shutting this server down
/// (dissertation, §3.10).
///
/// The leader stops accepting proposals, brings the target's log up to date, and tells the target
/// to start an election immediately. If the transfer fails, the leader resumes accepting proposals.
/// This input is ignored unless the server is the leader and `to` is another cluster member.
struct Transfer {
  NodeId to{};
  bool operator==(const Transfer&) const = default;
};

// Outputs to the application, in addition to NotLeader and Committed.

/// Successful response to a Read. After applying the log up to `index`, a state machine can serve
/// the client, because that prefix includes everything that any server had reported as Committed
/// when the read arrived (dissertation, §6.4). Use View::commit_index to detect this point, since
/// the entry at `index` can be a no-op.
struct ReadAt {
  std::uint64_t number = 0;
  Index index{};
};

/// Rejects a Read, which the application can retry at another server.
struct NoRead {
  std::uint64_t number = 0;
  std::optional<NodeId> leader = {};  // the current leader, if this server knows one
};

using Input = std::variant<Propose, Read, Transfer>;
using Output = std::variant<NotLeader, Committed, ReadAt, NoRead>;

/// Current state of a server, durable or not, as seen by graders and tools. Note that `log` points
/// into the server's memory.
struct View {
  Role role = Role::follower;
  Term term{};
  std::optional<NodeId> voted_for = {};  // who received this server's vote in `term`
  Index first{1};                        // the index of the first entry in `log`
  std::span<const Entry> log = {};
  Index commit_index{};  // the last entry known to be committed; below `first` if there is none
};

}  // namespace octet::raft
