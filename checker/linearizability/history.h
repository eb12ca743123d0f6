#pragma once

#include <array>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "checker/linearizability/operation.h"
#include "runtime/trace/json_lines.h"

namespace octet::checker {

using trace::ParseError;

/// Client operations grouped by object. We can check objects separately because a history is
/// linearizable whenever each object's history is (Herlihy and Wing 1990, "locality").
struct History {
  std::map<std::string, Operations, std::less<>> objects;
  std::string unit = "line";      // what Operation::line refers to, such as "event"
  std::deque<std::string> texts;  // owns the strings that the operations point to

  /// For each Model, the first line with a key and the first without one, or 0.
  std::array<std::size_t, 3> first_with_key = {};
  std::array<std::size_t, 3> first_without_key = {};

  /// Adds an operation to the object `key`, or else to the one named "". Throws ParseError if
  /// earlier operations on the object use a different Model, or if only some have keys.
  void add(std::optional<std::string_view> key, const Operation& operation);

  /// Sets Operation::starts_as_nil, once all operations have been added. Values start as nil,
  /// except in a history that has neither a register nor any nil: many key-value stores return ""
  /// for a missing key.
  void choose_initial_value();

  std::size_t count() const;
};

/// Parses a history, detecting the format automatically. We accept JSON lines from `./lab view
/// --export history` (json_history.h), the client operations in a full trace, and Jepsen histories
/// (text_history.h).
///
/// Throws ParseError, with a line number where possible, if the input is malformed.
History read_history(std::string text);

/// Returns true if the input starts with a trace header.
bool is_trace(std::string_view text);

/// Returns true if the input starts with the header of our own JSON history.
bool is_json_history(std::string_view text);

}  // namespace octet::checker
