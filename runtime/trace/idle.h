#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "runtime/trace/stall.h"

/// Finds the repetition that makes up most of a long run. A *step* is one call of a handler,
/// identified by the number of its event.
namespace octet::trace {

/// Flags the events that a listing can omit, such as every heartbeat after the first in an idle
/// cluster. A step is flagged if it only repeats one since the last state change or fault.
std::vector<bool> repeated_events(const Trace& trace);

struct Cycle {
  std::vector<std::uint64_t> steps = {};  // one round, in which each step causes the next
  std::size_t count = 0;
};

/// Returns the exchange that the stuck node has repeated most often since its last progress, or no
/// steps if nothing repeats.
Cycle find_cycle(const Trace& trace, const Stall& stall);

/// Returns one round of what a node keeps trying in vain, such as an election, or no steps if there
/// is no such thing. A round begins with a timer that changes the node's state and sends messages,
/// and we take the one that fires most often, provided that it still does so near the end.
Cycle find_repeated_attempt(const Trace& trace);

/// Returns the time from which we consider an event to be near the end of the run.
Duration last_quarter_of(const Trace& trace);

/// Returns the step that sent the message delivered in this step, or 0 if there is none.
std::uint64_t sending_step(const Trace& trace, std::uint64_t step);

}  // namespace octet::trace
