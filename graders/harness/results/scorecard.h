#pragma once

#include <string>

#include "graders/harness/results/results.h"
#include "runtime/terminal/screen.h"

namespace octet::grading {

struct ScorecardStyle {
  bool color = false;
  std::optional<Screen> screen = {};  // if set, show just first_failure(), shortened to fit
  std::string step_name = {};         // such as "step 2 of 8", which then replaces the points
  bool is_bare = false;               // only what has gone wrong, without a score or commands
};

/// Returns the failure to fix first, or null: an audit finding if there is one, and otherwise the
/// simplest failure of the earliest failing step.
const TestResult* first_failure(const Results& results);

/// Formats the report that a student sees after grading, with per-part scores, failures and the
/// total.
std::string scorecard(const Results& results, const ScorecardStyle& style);

}  // namespace octet::grading
