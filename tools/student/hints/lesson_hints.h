#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/shared/grading/grades.h"
#include "tools/shared/lessons/steps.h"

/// Chooses the folded hints of the lessons that fit a failure (docs/maintain/lessons.md).
namespace octet::hints {

/// Texts to show one at a time, each of which continues the words "Hint 1 of 4 for part 4b: ".
struct LessonHints {
  std::vector<std::string> best = {};    // a nudge about this failure, and then the full advice
  std::vector<std::string> others = {};  // hints that fit less closely
};

/// After a `regression`, we prefer the hints of the student's current step to those of the test's.
LessonHints lesson_hints(const lab::TestResult& failure, const std::filesystem::path& stage,
                         std::optional<lab::Regression> regression = {});

/// Whether a test generates its own scenarios, and therefore catches all kinds of mistakes.
bool is_general(const std::string& test);

}  // namespace octet::hints
