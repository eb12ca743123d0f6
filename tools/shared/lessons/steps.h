#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/shared/grading/grades.h"
#include "tools/shared/lessons/page.h"
#include "tools/shared/project/project.h"

/// Implementation steps of a part, as declared in the lesson (see docs/maintain/lessons.md).
namespace octet::lab {

/// Returns an empty list if the lesson is missing.
std::vector<Step> steps_of(const StageFolder& stage, const Part& part);

/// Returns the tests of steps 1 to `last`. Throws UsageError if `last` is out of range or those
/// steps have no tests.
std::vector<std::string> tests_through(const StageFolder& stage, const Part& part, int last);

/// Returns the number of the step that the student has to do next, or nullopt if all of them pass.
std::optional<int> current_step(const std::vector<Step>& steps, const Grade& grade,
                                const std::string& part);

/// Notes in a new `grade` which step the student is working on, and which of the failing tests have
/// passed before. Unless she names her `step`, it is the one that `previous` had told her to do.
void record_history(const StageFolder& stage, const Grade& previous, std::optional<int> step,
                    Grade& grade);

/// A test that has passed before, but has broken while the student was working on a later step.
struct Regression {
  int step_of_test = 0;
  int current_step = 0;
};

/// Returns nullopt for any other result. `steps` are those of the test's part.
std::optional<Regression> find_regression(const std::vector<Step>& steps, const Grade& grade,
                                          const TestResult& test);

/// Tells a student what to do next.
struct NextStep {
  std::string part;            // "4a"
  std::string headline;        // "part 4a, step 2 of 5"
  std::string details;         // the step's title, and what to read and run
  bool needs_grading = false;  // she has begun the part, but we don't know how far she has come

  std::string text() const { return headline + ": " + details; }
};

/// Describes the first unfinished step of `parts`, where a regression counts against the step that
/// brought it about. Returns nullopt if every step passes.
std::optional<NextStep> next_step(const StageFolder& stage, const Grade& grade,
                                  const std::vector<Part>& parts);

}  // namespace octet::lab
