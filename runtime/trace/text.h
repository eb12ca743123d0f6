#pragma once

#include <ostream>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"

/// Traces as text, for terminals and screen readers.
namespace octet::trace {

/// "gets Ping{"number":1} from node 2".
std::string to_sentence(const Event& event);

/// The lines that the event's handler printed, safe for a terminal.
std::vector<std::string> lines_printed_in(const Event& event);

/// "node 3", "client 1", or "network" for an event of neither.
std::string actor_of(const Event& event);

/// "0.001500 s".
std::string time_text(Duration at);

/// Writes the violation, the plan and the replay command, and then a line for each event.
void write_text(std::ostream& out, const Trace& trace);

/// Writes the part of write_text() before the events.
void write_head(std::ostream& out, const Trace& trace);

/// Writes the line of an event: its number, from 1, a star if it is a witness, the time, the node,
/// the event in words, and the number of the event that caused it. For a result it adds how long
/// the operation took. The lines that a handler printed follow.
void write_line(std::ostream& out, const Trace& trace, std::uint64_t number);

}  // namespace octet::trace
