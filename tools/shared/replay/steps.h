#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <ostream>
#include <string>

#include "runtime/trace/trace.h"

/// Prints a run step by step, for a terminal.
namespace octet::replay {

/// The part of a run to print.
struct Selection {
  std::optional<std::uint64_t> until = {};  // the number of the last event, from 1
  std::optional<std::uint32_t> node = {};   // only the events of this node
  std::string why = {};  // only the steps that change this path in the members, or else the view
};

struct Style {
  std::size_t columns = 80;
  std::map<std::string, std::string> handlers = {};  // see handlers_of()
};

/// Throws lab::UsageError if the trace has no such event, node or variable.
void check(const trace::Trace& trace, const Selection& selection);

/// Writes the header and then each event with the resulting state changes. If `until` is set,
/// finishes with that step in full, and with the nodes' states at that point. Without a selection,
/// folds steps that only repeat earlier ones.
void write_steps(std::ostream& out, const trace::Trace& trace, const Selection& selection,
                 const Style& style = {});

}  // namespace octet::replay
