#pragma once

#include <cstdint>
#include <optional>
#include <ostream>
#include <string>

#include "runtime/trace/trace.h"
#include "tools/shared/replay/handlers.h"

/// Prints a run step by step, for a terminal.
namespace octet::replay {

/// Values of Selection::why that ask for a list of the variables, and for the one that has most to
/// do with the failure.
inline constexpr const char* any_variable = "?";
inline constexpr const char* variable_of_failure = "*";

/// The part of a run to print.
struct Selection {
  std::optional<std::uint64_t> until = {};  // the number of the last event, from 1
  std::optional<std::uint32_t> node = {};   // only the events of this node
  std::string why = {};  // only the steps that change this path in the members, or else the view
};

struct Style {
  std::size_t columns = 80;
  std::optional<std::size_t> rows = {};  // to which we shorten the history of a variable
  Handlers handlers = {};
};

/// Throws lab::UsageError if the trace has no such event, node or variable.
void check(const trace::Trace& trace, const Selection& selection);

/// Writes the header and then each event with the resulting state changes. If `until` is set,
/// finishes with that step in full, and with the nodes' states at that point. Without a selection,
/// folds steps that only repeat earlier ones.
void write_steps(std::ostream& out, const trace::Trace& trace, const Selection& selection,
                 const Style& style = {});

}  // namespace octet::replay
