#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "tools/instructor/class/grading/attempt_results.h"
#include "tools/instructor/class/submissions/handed_in.h"
#include "tools/shared/submission/submission_compiler.h"

namespace octet::classroom {

struct GradingOptions {
  std::uint64_t seed = 1;         // used for every submission's official score
  int fresh = 0;                  // number of extra seeds, to detect flaky solutions
  std::uint64_t first_fresh = 0;  // first of the consecutive extra seeds
  /// Whether to generate oral exam questions, seeded by first_fresh and the submitted files.
  bool has_questions = false;
  std::set<std::string> tests = {};  // tests to run, or empty for all
  int safety_cap = grading::default_safety_cap;
  bool is_verdict_only = false;  // skip the counterexamples
};

/// grade_attempt() with a given compiler and stage.
using Grader = std::function<AttemptResults(const Attempt&, const GradingOptions&)>;

/// Compiles an attempt and grades `stage.parts`. Throws if grading fails through no fault of the
/// student.
AttemptResults grade_attempt(const lab::SubmissionCompiler& compiler, const lab::StageFolder& stage,
                             const Attempt& attempt, const GradingOptions& options);

}  // namespace octet::classroom
