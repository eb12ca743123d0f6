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
  std::uint64_t first = 0;  // event number at which the repetitions begin
};

/// Returns the exchange that the stuck node has repeated most often since its last progress, or no
/// steps if nothing repeats. We prefer one that goes on to the end, then one with a mentioned node.
Cycle find_cycle(const Trace& trace, const Stall& stall);

/// Returns one round of what a node keeps trying in vain, such as an election, or no steps if there
/// is no such thing. A round begins with a timer that changes the node's state and sends messages.
/// It must have kept firing from the last fault to the end, and we prefer the timers of the nodes
/// that the violation mentions.
Cycle find_repeated_attempt(const Trace& trace);

/// Returns one round of the most frequent step near the end, if the run has exceeded its events or
/// if that step is a delivery that far outnumbers all timers and inputs. Otherwise returns no
/// steps.
Cycle find_storm(const Trace& trace);

/// Returns the time from which we consider an event to be near the end of the run.
Duration last_quarter_of(const Trace& trace);

/// Returns the step that sent the message delivered in this step, or 0 if there is none.
std::uint64_t sending_step(const Trace& trace, std::uint64_t step);

}  // namespace octet::trace
