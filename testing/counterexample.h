#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "runtime/minimize/schedule.h"
#include "runtime/trace/trace.h"
#include "testing/trial.h"

/// Turns a failed run into the smallest one that fails in the same way.
namespace octet::grading {

/// Traces of longer failing runs are truncated to this many final events. That leaves room for a
/// sharded store to wait out its 30 s deadline without losing the cause.
inline constexpr std::uint64_t max_trace_events = 25'000;

struct Counterexample {
  std::string text;          // the failure, as the smallest run has it
  std::string details = {};  // the faults or steps that it takes, beginning with a newline
  std::optional<trace::Trace> trace = {};  // none if the failure didn't happen again
  std::uint64_t untraced_events = 0;       // of a run that we haven't shrunk
  bool is_repeatable = true;
  bool can_shrink_steps = false;  // see World::allow_playback()
  sim::Schedule steps = {};       // not empty if the trace is a playback of these, with its seed
};

struct ShrinkOptions {
  bool shrinks_steps = true;     // otherwise we remove only faults
  bool has_slow_events = false;  // we then spend far fewer of them
  std::uint64_t stop_at = 0;     // see WorldOptions
};

/// Shrinking is bounded by a number of events rather than by time, so a seed yields the same
/// counterexample on every machine. A run that is too long just has its end traced.
Counterexample shrink(const FinishedRun& failed, const ShrinkOptions& options = {});

/// Traces the last `max_events` of a failed run.
Counterexample final_events(const Experiment& experiment, const sim::World& failed,
                            std::uint64_t max_events, std::uint64_t stop_at = 0);

}  // namespace octet::grading
