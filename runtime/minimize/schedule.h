#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "runtime/minimize/minimize.h"

/// Shrinks a failing run by removing steps, after DEMi (Scott et al., NSDI 2016).
///
/// A *playback* runs a test's script only until it first lets time pass, by which point the script
/// has created its nodes and invariants. From there on, a *schedule* decides what happens. Any
/// schedule yields a legal run of an asynchronous system, since we skip the impossible steps: a
/// message arrives only if it was sent, and a timer fires only if it is set, and never early.
/// However, messages can be lost and timers can be late, so a playback says nothing about liveness
/// or deadlines. See World::allow_playback().
namespace octet::sim {

struct Step {
  enum class Kind : std::uint8_t { deliver, fire, input, crash, restart, drift, jump };

  Kind kind = Kind::deliver;
  NodeId node = {};
  Duration at = {};  // the step happens no earlier than this
  NodeId from = {};  // sender of a message
  /// The input, message or timer. If no message or timer has these bytes, the step takes another
  /// of the same type, which the first byte identifies.
  Bytes bytes = {};
  bool is_duplicate = false;                      // the message may have arrived before
  std::uint64_t chosen = 0;                       // Host::chosen, to repeat random choices
  std::optional<std::uint64_t> crash_after = {};  // the node crashes after this many effects
  std::optional<std::uint64_t> writes_kept = {};  // further writes stay in flight
  std::int64_t amount = 0;                        // of a drift in ppm, or of a jump in ns
};
using Schedule = std::vector<Step>;

/// Runs the experiment with these faults, and returns the steps up to its failure.
Schedule record_schedule(const Experiment& experiment, const Plan& plan);

struct PlaybackResult {
  Schedule steps = {};  // those that were possible, up to the failure
  Violation failure = {};
};

PlaybackResult play_back(const Experiment& experiment, const Schedule& schedule);

/// Traces a playback, marking the messages that never arrive as lost.
trace::Trace traced_playback(const Experiment& experiment, const Schedule& schedule,
                             std::uint64_t stop_at = 0);

/// Searches for a shorter schedule whose playback still `fails`, as that of `schedule` must. The
/// search simulates about `budget` steps at most, and has the same result on every machine.
Schedule shrink_schedule(const Experiment& experiment, Schedule schedule,
                         const std::function<bool(const PlaybackResult&)>& fails,
                         std::uint64_t budget);

}  // namespace octet::sim
