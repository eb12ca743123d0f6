#pragma once

#include <compare>
#include <cstdint>
#include <map>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Timestamps that logical clocks assign to events. An *event* is a local step, a send or a
/// receive, and every message carries the timestamp of its send event.
///
/// Event a *happened before* event b, written a -> b, in three cases (Lamport 1978): a precedes b
/// in the same process; b receives the message that a sent; or there is an event c with a -> c and
/// c -> b. Two events are *concurrent* when neither happened before the other.
namespace octet::clocks {

using operators::operator==, operators::operator<<;

/// Timestamp issued by a Lamport clock (Lamport 1978).
struct LamportTimestamp {
  std::uint64_t time = 0;  // the logical time, called C in the paper
  NodeId process;          // where the event occurred; breaks ties between equal times
  bool operator==(const LamportTimestamp&) const = default;
};

/// The number of known events at each process, with a missing entry treated as 0 (Fidge 1988,
/// Mattern 1989).
struct VectorTimestamp {
  std::map<NodeId, std::uint64_t> entries;
  bool operator==(const VectorTimestamp&) const =
      default;  // an entry of 0 differs from a missing one
};

/// The causal relationship between two events, based on their vector timestamps.
enum class Order { before, after, equal, concurrent };

/// Kulkarni et al. (2014): physical time, and a counter for events with the same time. Timestamps
/// are compared by time, then by counter.
struct HybridTimestamp {
  std::int64_t time_us = 0;   // microseconds since 1970, called `l` in the paper
  std::uint16_t counter = 0;  // orders events with equal times, called `c` in the paper
  auto operator<=>(const HybridTimestamp&) const = default;
};

struct HybridConfig {
  /// A message is rejected if its timestamp is more than this far ahead of the physical clock. Use
  /// INT64_MAX to disable the limit.
  std::int64_t max_ahead_us = 500'000;
};

}  // namespace octet::clocks
