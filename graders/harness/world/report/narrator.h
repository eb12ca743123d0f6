#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"

namespace octet::grading {

/// Describes the events of a failed run in a few rows each. Events are numbered from 1.
class Narrator {
 public:
  explicit Narrator(const trace::Trace& trace);

  /// The node's state before a handler, even across a crash, or null.
  const std::string* state_before(std::uint64_t step) const { return before_[step - 1]; }
  std::string changes_of(std::uint64_t step) const;
  bool has_effect(std::uint64_t step, trace::Event::Kind kind) const;

  /// The first step in which the node got the same message or input as in this one, or 0.
  std::uint64_t original_of(std::uint64_t step) const;

  struct Emphasis {
    std::string quoted = {};  // a value that must survive abbreviation
    std::string remark = {};  // follows the event's name
    bool is_detailed = false;
    bool shows_sends = false;  // even if the step does nothing else
  };
  /// Describes an event and, on further lines, what its handler did.
  std::string narrate(std::uint64_t number, const Emphasis& emphasis) const;

 private:
  const trace::Event& at(std::uint64_t number) const { return trace_.events[number - 1]; }
  std::string with_fields(const std::string& action, const trace::Event& event,
                          const Emphasis& emphasis) const;
  std::string details_of(std::uint64_t step, bool shows_sends) const;
  std::string effects_of(std::uint64_t step) const;
  bool skips_usual_write(std::uint64_t step) const;

  const trace::Trace& trace_;
  std::vector<const std::string*> before_;
  std::vector<std::vector<std::uint64_t>> effects_;  // by the number of their cause
  std::set<std::string> constant_fields_;
};

}  // namespace octet::grading
