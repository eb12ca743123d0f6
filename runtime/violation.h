#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/text/description.h"

namespace octet {

/// The harm that a failure does, which decides what it costs (docs/teach/scores.md).
enum class FailureKind : std::uint8_t {
  safety,    // a wrong result, which no later event can undo
  progress,  // something that should have happened didn't, or happened at the wrong time
  cost,      // the solution used too many messages, bytes or other resources
  crash,     // the solution died, threw an exception or reached unwritten code
};

/// Returns the enumerator's name, which is how files store a kind.
const char* to_string(FailureKind kind);
std::optional<FailureKind> parse_failure_kind(std::string_view name);

struct Violation;

/// A reference to numbered rules of a lesson. Create one with cite().
struct Citation {
  std::vector<std::string> rules = {};   // such as "4b.3" or "L1", with the violated rule first
  std::string sources = {};              // where to read more, such as "Figure 2, §5.4"
  std::optional<FailureKind> kind = {};  // overrides the kind that the part declares for the rule
  bool is_timeout = false;

  /// Adds the name that a paper has for the rule, or the section that explains it.
  Citation see(std::string where) const;

  /// Says which half of a rule is meant, for rules that combine several kinds.
  Citation as(FailureKind half) const;

  /// Says that the test gave up waiting. World::run_until() does this by itself.
  Citation as_timeout() const;

  /// Returns " (4b.3, 4b.4, §5.4)", or "" if nothing is cited.
  std::string text() const;

  friend Violation operator+(Violation violation, const Citation& citation);
};

/// Cites one or more rules, of which the first is the one that was violated.
Citation cite(const char* rule, const auto*... related) {
  return {.rules = {rule, related...}};
}

/// What a failed check yields. Programs read its fields, and only people read its text:
///
///     return describe("{} and {} both lead in term {}", one, other, term) + cite("4a.1");
///
/// Text converts to a violation that cites no rule. There is no conversion back, so that a rule
/// can't get lost along the way. A check that succeeds returns an empty violation.
///
/// The explanation starts from the nodes and values that the text mentions, and from whatever the
/// check adds with graders/harness/world/about.h. After a missed deadline, it follows the first
/// running node, so a check should begin with the one that it has been waiting for.
struct Violation {
  Violation() = default;
  Violation(const char* message) {
    if (*message != '\0') text = message;  // most checks return ""
  }
  Violation(std::string message) : text(std::move(message)) {}
  Violation(Description message) : text(std::move(message)) {}
  Violation(const Citation& citation);

  bool empty() const { return text.empty(); }

  /// Returns the violated rule, or "" if none is cited.
  std::string rule() const { return rules.empty() ? "" : rules.front(); }

  /// Whether both come from the same check, typically in two runs.
  bool is_like(const Violation& other) const;

  /// Appends the text. If both cite rules, the first one's remain in front.
  Violation& operator+=(const Violation& more);
  friend Violation operator+(Violation violation, const Violation& more);

  Description text;  // includes the citation, and knows the nodes and values that it mentions
  std::vector<std::string> rules;

  /// Empty until the harness has looked up the rule, unless the check knows better.
  std::optional<FailureKind> kind;
  bool is_timeout = false;  // the test gave up waiting, so no single event is to blame
  std::string property;     // names the invariant, or whatever else has been violated
  std::string location;     // the file and line of the check, if it belongs to a test

  /// The trace's numbers for the events that show the violation. A world fills this in, unless the
  /// check has done so because it noticed the violation late.
  std::vector<std::uint64_t> witnesses;
};

}  // namespace octet
