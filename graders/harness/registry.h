#pragma once

#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/rule_kinds.h"
#include "graders/harness/stage.h"

namespace octet::grading {

/// Associates a graded test with the part that it belongs to.
struct RegisteredTest {
  GradedTest test;
  const Part* part = nullptr;
  int number_in_part = 0;  // the test's position in its part, starting at 1
  std::size_t step = 0;    // index of the test's lesson step; 0 if the steps are unknown

  std::string name() const { return test.suite + "." + test.name; }

  /// Whether name() matches a glob pattern, such as "Election.*".
  bool matches(const std::string& pattern) const;

  /// If SAFETY names this test, all rules that its claim cites are safety rules here.
  RuleKinds rule_kinds() const;

  /// Whether SAFETY names this test or a rule that its claim cites.
  bool is_safety_test() const { return rule_kinds().of_claim == FailureKind::safety; }
};

/// Adds a placeholder to graded_tests() unless the test is linked into this program, so that
/// results can still list it.
void declare_test(const GradedTest& test);

/// Returns the tests ordered by part, suite and file, with resp_test.cc preceding continuations
/// such as resp_limits_test.cc.
std::vector<RegisteredTest> assign_to_parts(const Stage& stage,
                                            const std::vector<GradedTest>& tests);

/// Sorts each part's tests into lesson order, where a step is a list of names such as "A.One,A.Two"
/// and unlisted tests come last.
void sort_by_steps(std::vector<RegisteredTest>& tests, const std::vector<std::string>& steps);

/// Fills in Part::weights for every part of the stage.
void add_weights(Stage& stage, const std::vector<GradedTest>& tests);

/// Returns "" if the stage is valid, or describes a suite that isn't in exactly one part, a
/// duplicate test, a nonpositive weight, a part without tests or a safety pattern that matches
/// none.
std::string find_error(const Stage& stage, const std::vector<GradedTest>& tests);

}  // namespace octet::grading
