#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"
#include "viewer/timers.h"

namespace octet::view {

/// Linearization point of an operation, which falls between two events.
struct Effect {
  std::uint64_t call = 0;        // the operation's call event
  std::uint64_t after = 0;       // the last event before the operation takes effect
  std::string state_after = {};  // describes the object's resulting state
};

/// Checker results that the viewer draws on the operations' bars, using 1-based event numbers.
struct Marks {
  std::vector<Effect> effects = {};    // in linearization order
  std::uint64_t unexplained = 0;       // call that can't be linearized, or 0
  std::string why = {};                // why that operation can't come next
  std::vector<std::string> tour = {};  // for a tour, the caption of each witness
  std::vector<TimerSpan> timers = {};  // for a tour, which omits the events that set them
  /// For each of the trace's nodes, the file and line of its handlers, by event type or "start".
  std::vector<std::map<std::string, std::string>> handlers = {};
};

/// Serializes a run as the JSON object that page/run/recording.js describes:
///
///     exports  the file extension and text for each format; the page parses "jsonl" for the events
///     clocks   each event's vector clock
///     outages  when nodes were down or paused (outages.h)
///     roles    role intervals with their term and color (roles.h)
///     timers   when timers were running (timers.h)
///     internal the events that a folded group hides (groups.h)
///     decisive the event at which the page of a failed run opens, or 0
///     marks    checker results and tour captions (see Marks)
///
/// Except in a tour, it also has:
///
///     explanation  the findings about a failed run, nearest first (explain/explain.h)
///     handlers     see Marks
///     debugger     the command that opens gdb at a step, without the step's number, or ""
std::string run_data(const trace::Trace& trace, const Marks& marks = {});

}  // namespace octet::view
