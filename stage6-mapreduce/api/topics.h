#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 6d: a log that is replicated across several brokers, as in Kafka (Kreps, Narkhede and Rao
/// 2011). The numbers in parentheses refer to the rules of lesson 6d.
///
/// A topic has partitions, and each partition is a log. Producers append records, and consumers
/// read them. This file declares the replicas of one partition. groups.h declares how consumers
/// share the partitions of a topic. You choose the contents of the messages and the format on disk.
namespace octet::topics {

using operators::operator==, operators::operator<<;

/// The position of a record in its partition.
using Offset = std::uint64_t;

/// Sequence number of a controller decision, starting at 1.
using Epoch = std::uint64_t;

/// Returns the partition of all records with this key: a number below `partitions`, which is at
/// least 1 (6d.1).
std::uint32_t partition_of(std::string_view key, std::uint32_t partitions);

/// Records that a producer sends together and that remain together in the log. Replicas treat the
/// contents of `records` as opaque bytes.
struct Batch {
  Offset offset = 0;           // offset of the first record, assigned by the leader
  std::uint32_t count = 1;     // number of records, at least 1
  std::uint64_t producer = 0;  // 0 if the producer does not number its records (6d.8)
  std::uint64_t sequence = 0;  // the producer's sequence number for the first record
  std::string records;
  bool operator==(const Batch&) const = default;
};

struct ReplicaConfig {
  /// The high watermark rises only while the in-sync set has at least this many replicas (6d.4).
  std::size_t min_in_sync = 1;
  /// How long a follower can go without catching up before it leaves the in-sync set (6d.6).
  Duration max_lag = std::chrono::seconds(2);
  /// How long to wait for another replica's response before retrying.
  Duration retry_interval = std::chrono::milliseconds(100);
  /// Maximum size of the records in one message, except that a larger batch is sent alone.
  std::size_t max_bytes = 1024 * 1024;
  bool operator==(const ReplicaConfig&) const = default;
};

// Inputs from the controller, a provided service that knows which brokers are up.

/// Announces the controller's latest choice of leader and in-sync replicas (ISR), with a greater
/// epoch than all earlier decisions. Replicas can miss decisions, but will always receive a new one
/// after restarting.
struct LeaderAndIsr {
  Epoch epoch = 0;
  NodeId leader;              // a member of the last in-sync set
  std::set<NodeId> replicas;  // all replicas of this partition
  std::set<NodeId> in_sync;   // includes the leader
  bool operator==(const LeaderAndIsr&) const = default;
};

// Inputs from clients, which use `call` to match responses to requests.

enum class Acks : std::uint8_t {
  leader,  // acknowledge when the leader has the records on its disk
  all,     // acknowledge when the records are below the high watermark
};

struct Append {
  std::uint64_t call = 0;
  Acks acks = Acks::all;
  Batch batch;
  bool operator==(const Append&) const = default;
};

struct Read {
  std::uint64_t call = 0;
  Offset offset = 0;
  /// Limit on the total size of the returned records. The first batch is returned even if it is
  /// larger.
  std::size_t max_bytes = 0;
  bool operator==(const Read&) const = default;
};

/// Deletes all batches whose records are all below this offset. Each replica gets its own Trim,
/// with an offset that is no higher than the leader's high watermark (6d.9).
struct Trim {
  Offset offset = 0;
  bool operator==(const Trim&) const = default;
};

using Input = std::variant<LeaderAndIsr, Append, Read, Trim>;

// Outputs to clients.

/// The response to an Append.
struct Appended {
  std::uint64_t call = 0;
  Offset offset = 0;  // offset of the batch's first record
  bool operator==(const Appended&) const = default;
};

/// The response to a Read.
struct Records {
  std::uint64_t call = 0;
  std::vector<Batch> batches;
  Offset high_watermark = 0;
};

enum class Reason : std::uint8_t {
  not_leader,           // an Append might still take effect, now or later
  not_enough_replicas,  // as with not_leader, an Append might still take effect
  out_of_order,         // the producer has to send earlier records first (6d.8)
  out_of_range,         // before the first record, or beyond the end of the log (6d.3)
};

/// The response to an Append or a Read that the replica rejects.
struct Refused {
  std::uint64_t call = 0;
  Reason reason = Reason::not_leader;
};

/// The leader's high watermark has risen: consumers can read all records below it (6d.4).
struct HighWatermarkAdvanced {
  Offset high_watermark = 0;
};

// An output to the controller.

/// The leader requests a different in-sync set. The controller responds with LeaderAndIsr, or
/// ignores the request if `epoch` is not the latest. Both the request and the response can be lost
/// (6d.6).
struct AlterIsr {
  Epoch epoch = 0;
  std::set<NodeId> in_sync;
};

using Output = std::variant<Appended, Records, Refused, HighWatermarkAdvanced, AlterIsr>;

/// Describes a replica's log, in which consumers can read from `start` up to `high_watermark`.
struct ReplicaView {
  Offset start = 0;           // offset of the first record that hasn't been deleted
  Offset end = 0;             // one past the offset of the last record
  Offset high_watermark = 0;  // as far as this replica knows

  // Used only to color the replica's line in diagrams.
  Epoch epoch = 0;
  std::optional<NodeId> leader = {};
};

}  // namespace octet::topics
