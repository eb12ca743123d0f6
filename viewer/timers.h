#pragma once

#include <string>
#include <vector>

#include "runtime/trace/trace.h"

namespace octet::view {

/// Interval during which a timer was running, which the animation draws as a shrinking ring.
struct TimerSpan {
  NodeId node;
  std::string name;
  Duration set{};
  Duration end{};  // when it fired or was stopped; `due` if it outlasts the run
  Duration due{};  // when it fired, or else its latest possible deadline

  bool operator==(const TimerSpan&) const = default;
};

/// Returns the spans of all timers whose delay the trace records, ordered by their start.
std::vector<TimerSpan> timer_spans(const trace::Trace& trace);

}  // namespace octet::view
