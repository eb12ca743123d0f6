#pragma once

#include <deque>
#include <map>
#include <string>
#include <string_view>

#include "checker/linearizability/operation.h"
#include "runtime/trace/json_lines.h"

namespace octet::checker {

using trace::ParseError;

/// The operations of clients, by object. A history is linearizable if the history of each object is
/// (Herlihy and Wing 1990, "locality").
struct History {
  std::map<std::string, Operations, std::less<>> objects;
  std::string unit = "line";  // the unit of Operation::line: lines of a file, or events of a run
  std::deque<std::string> texts;  // owns the texts of the operations

  /// Adds an operation on this object. Throws ParseError if the object is of another kind.
  void add(std::string_view object, const Operation& operation);

  std::size_t count() const;
};

/// Reads a history. The first line shows its format:
///
/// - JSON lines, as `./lab view --export history` writes them (json_history.h);
/// - a trace, as `./lab view` reads it, of which only the clients' operations matter;
/// - a history of Jepsen, with lines such as {:process 1, :type :invoke, :f :read, :value nil}
///   (text_history.h).
///
/// Throws ParseError with a sentence that names the line.
History read_history(std::string text);

/// Whether the first line is that of a trace.
bool is_trace(std::string_view text);

}  // namespace octet::checker
