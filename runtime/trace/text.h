#pragma once

#include <ostream>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"

/// Traces as text, for terminals and screen readers.
namespace octet::trace {

/// Describes an event without the actor, as in `gets Ping{"number":1} from node 2`.
std::string to_sentence(const Event& event);

/// The lines that the event's handler printed, safe for a terminal.
std::vector<std::string> lines_printed_in(const Event& event);

/// Returns, for example, "node 3" or "client 1", or "network" if the event belongs to neither.
std::string actor_of(const Event& event);

/// Describes an event with its actor, as in "node 1's message to node 2 is lost".
std::string with_actor(const Event& event);

/// Returns text such as "seed 7, ", or "" if the run's own seed would mislead: a search has none,
/// and a test derives it from the --seed in its replay command.
std::string seed_text(const Trace& trace);

/// Formats a time in seconds, as in "0.001500 s".
std::string time_text(Duration at);

/// Writes the violation, the plan and the replay command, and then a line for each event.
void write_text(std::ostream& out, const Trace& trace);

/// Writes the part of write_text() before the events.
void write_head(std::ostream& out, const Trace& trace);

/// Writes an event's 1-based number (starred for a witness), time, actor, description and cause,
/// plus the operation's latency for a result. Anything that the handler printed follows below.
void write_line(std::ostream& out, const Trace& trace, std::uint64_t number);

}  // namespace octet::trace
