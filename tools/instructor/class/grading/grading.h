#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tools/instructor/class/grading/attempt_results.h"
#include "tools/instructor/class/submissions/attempt.h"
#include "tools/shared/grading/submission_compiler.h"

namespace octet::classroom {

/// The best version of the same student's work so far. An attempt can
/// only beat it in the tests that it fails, so we run those first and stop if they rule that out.
struct Rival {
  Points total = {};
  std::vector<std::string> failed_tests = {};
};

struct GradingOptions {
  std::uint64_t seed = 1;         // used for every submission's official score
  int fresh = 0;                  // number of extra seeds, to detect flaky solutions
  std::uint64_t first_fresh = 0;  // first of the consecutive extra seeds
  /// Whether to generate oral exam questions, seeded by first_fresh and the submitted files.
  bool has_questions = false;
  std::set<std::string> tests = {};  // tests to run, or empty for all
  int safety_cap = grading::default_safety_cap;
  bool is_verdict_only = false;  // skip the counterexamples
  std::optional<Rival> rival = {};
  lab::ObjectCache* objects = nullptr;  // from the same student's other versions
};

/// grade_attempt() with a given compiler and stage.
using Grader = std::function<AttemptResults(const Attempt&, const GradingOptions&)>;

/// Completes the results of a few tests by assuming that all other tests of `stage.parts` pass.
/// Since passing a test never lowers a score, the attempt can't earn more than that.
AttemptResults upper_bound_of(lab::Grade partial, const lab::StageFolder& stage);

/// Compiles an attempt and grades `stage.parts`. Throws if grading fails through no fault of the
/// student.
AttemptResults grade_attempt(const lab::SubmissionCompiler& compiler, const lab::StageFolder& stage,
                             const Attempt& attempt, const GradingOptions& options);

}  // namespace octet::classroom
