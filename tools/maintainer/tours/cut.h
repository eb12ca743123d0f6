#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"
#include "tools/shared/lessons/runs.h"

/// Selects the events for a tour or figure using patterns. A pattern is a list of substrings
/// separated by " ... ". It matches an event if they occur in that order in the event's line from
/// lines_of(), which includes any state changes.
namespace octet::tour {

/// Lines to match patterns against, keyed by event number.
using Lines = std::map<std::uint64_t, std::string>;
Lines lines_of(const trace::Trace& run, const lab::MarkedRun& tour);

/// Returns each mark's event number, throwing lab::Failure if a pattern matches no event.
std::vector<std::uint64_t> marked_events(const Lines& lines, const lab::MarkedRun& tour);

/// Extracts the events between the tour's `from` and `to`, and records the marked events as the
/// trace's witnesses. We omit idle timers, events that match a `hide` pattern, and the consequences
/// of hidden events. A consequence that changes something is kept, however, together with its
/// causes. If an omitted event changes a node's state, a note with the new state takes its place.
/// Throws lab::Failure if a pattern matches no event.
trace::Trace cut(trace::Trace run, const lab::MarkedRun& tour);

/// Throws lab::Failure unless, at each of the tour's marks, the nodes in `part` have the same
/// states, outages and cut links as in the `whole` run.
void check_faithful(const trace::Trace& part, const trace::Trace& whole,
                    const lab::MarkedRun& tour);

}  // namespace octet::tour
