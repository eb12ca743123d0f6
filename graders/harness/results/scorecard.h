#pragma once

#include <string>

#include "graders/harness/results/results.h"
#include "runtime/terminal/screen.h"

namespace octet::grading {

struct ScorecardStyle {
  bool color = false;
  std::optional<Screen> screen = {};  // if there is one, only first_failure() is shown, in short
};

/// The failure to fix first, or null: a finding of the audit, or else the simplest failure in the
/// earliest step that has one.
const TestResult* first_failure(const Results& results);

/// The text that a student sees after a run: the parts with their points, the failures, and the
/// total.
std::string scorecard(const Results& results, ScorecardStyle style);

/// Every graded test with its part, points and claim.
std::string listing(const std::vector<RegisteredTest>& tests);

}  // namespace octet::grading
