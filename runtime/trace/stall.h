#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "runtime/trace/trace.h"

/// Diagnoses a liveness failure by examining the stuck node, since no single event is to blame. We
/// define progress as starting, changing the view or emitting an output. Events are identified by
/// their 1-based numbers.
namespace octet::trace {

/// Summarizes a node's events that share a kind and a type name.
struct Repetition {
  std::size_t count = 0;
  std::uint64_t last = 0;
};

struct Stall {
  NodeId node;
  bool has_view = false;                  // without one, only its outputs can show progress
  std::uint64_t progress = 0;             // last handler that made progress, or 0
  std::vector<Repetition> received = {};  // messages and inputs since then, most frequent first
  std::vector<Repetition> sent = {};      // likewise for outgoing messages
  /// Send events of unrepaired losses from or to the node (see lasting_losses()).
  std::vector<std::uint64_t> lost = {};
  /// For each pending timer, the events that have set it since it last fired. This is nullopt if
  /// the trace starts too late to tell.
  std::optional<std::vector<Repetition>> timers = {};
  /// If the node's final changes came from timers and none is pending, we treat that as giving up
  /// rather than progress and store the last such event here. Otherwise 0.
  std::uint64_t last_timer = 0;
};

/// Examines the node that the check was waiting for, which is the first running node that the
/// violation mentions, or else the one with the oldest open call. Returns nullopt if there is no
/// such node, since a guess would often pick a healthy one.
std::optional<Stall> find_stall(const Trace& trace);

/// Examines this node, unless it is down or paused at the end.
std::optional<Stall> stall_of(const Trace& trace, NodeId id);

}  // namespace octet::trace
