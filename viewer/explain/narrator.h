#pragma once

#include <string>
#include <vector>

#include "runtime/trace/fields.h"
#include "viewer/explain/explain.h"
#include "viewer/explain/phrases.h"

namespace octet::explain {

/// Formats a time as in "6.093 s".
std::string time_text(Duration time);

std::string node_name(NodeId node);

/// Describes an event without its contents, as in "node 4 gets Vote from 9".
std::string action_of(const trace::Event& event);

/// Returns the command that stops gdb in the step whose number is appended, or "" if there is none.
std::string debugger_command(const trace::Trace& trace);

/// Puts findings into words. Every sentence states only what the trace has.
class Narrator {
 public:
  /// How many rows of an 80-column screen a message, and what a step does, may each take.
  struct Rows {
    std::size_t message;
    std::size_t details;
  };
  static constexpr Rows brief = {.message = 2, .details = 1};
  static constexpr Rows ample = {.message = 2, .details = 2};
  static constexpr Rows on_page = {.message = 4, .details = 5};
  static constexpr Rows whole = {.message = 20, .details = 20};

  explicit Narrator(const Run& run);

  /// Describes an event and, on further lines, what its handler did.
  std::string describe(const Finding& finding, Rows rows) const;

  /// Lists all the changes of a step, as in "followers_[4].next 2 -> 1".
  std::string describe_changes(Number step) const;

 private:
  std::size_t room_in(std::size_t rows) const;
  std::string describe_arrival(const Finding& finding) const;
  std::string describe_details(const Finding& finding, Rows rows) const;
  std::string describe_ending(const Finding& finding, Rows rows) const;
  std::string with_fields(const std::string& action, const trace::Event& event,
                          std::size_t room) const;

  std::vector<Phrase> changes_of(Number step, const std::string& path, Rows rows) const;
  std::vector<Phrase> effects_of(const Finding& finding, Rows rows) const;
  std::vector<Phrase> state_of(NodeId node, Number event, std::vector<std::string> paths,
                               Rows rows) const;
  std::set<std::string> routine_before(Number step) const;

  const Run& run_;
  trace::Focus keys_;
  trace::Focus focus_;
  std::set<std::string> constant_fields_;
};

}  // namespace octet::explain
