#include "tools/instructor/class/grading/grading.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <fstream>
#include <sstream>

#include "runtime/random.h"
#include "runtime/temporary_folder.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/json_lines.h"
#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/student/quiz/questions.h"
#include "viewer/picture/picture.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

// We run two tests at a time per submission, so that one can proceed while the other waits. The
// remaining CPUs are left to other submissions.
constexpr const char* test_jobs = "2";

lab::Grade grade_with_seed(lab::Command grader, const fs::path& traces, std::uint64_t seed) {
  fs::create_directories(traces);
  grader.insert(grader.end(),
                {"--seed", std::to_string(seed), "--traces", traces, "--keep-schedule"});
  return lab::run_grader(grader).grade();
}

/// Renders a failed test's run as SVG, or returns "" if there is no usable trace.
std::string picture_of(const lab::TestResult& test) {
  std::ifstream in(test.trace_file, std::ios::binary);
  if (test.passed || !in) return {};
  try {
    std::ostringstream picture;
    view::write_picture(picture, trace::read_json_lines(in));
    return picture.str();
  } catch (const trace::ParseError&) {
    return {};
  }
}

/// Adds questions for an oral check, which differ between solutions even if `seed` is the same.
void add_questions(const lab::Command& grader, const lab::StageFolder& stage,
                   const Attempt& attempt, std::uint64_t seed, AttemptResults& grade) {
  constexpr std::uint64_t seed_count = 1'000'000;  // keeps the seed short enough to type
  for (const auto& [file, text] : attempt.files) seed = mix(seed, text);

  try {
    grade.questions = quiz::make_questions(grader, stage, grade, seed % seed_count);
    grade.has_questions = true;
  } catch (const std::exception& error) {  // keep the score; the next run will retry
    fmt::print(stderr, "could not generate oral questions for a submission: {}\n",
               printable(error.what()));
  }
}

AttemptResults run_tests(lab::Command grader, const lab::StageFolder& stage, const Attempt& attempt,
                         const GradingOptions& options, const fs::path& traces) {
  grader.insert(grader.end(), {"--solution", "starter", "--jobs", test_jobs, "--safety-cap",
                               std::to_string(options.safety_cap)});
  lab::add_each(grader, "--part", lab::ids_of(stage.parts));

  if (options.rival && !options.rival->failed_tests.empty()) {
    lab::Command screening = grader;
    lab::add_each(screening, "--test", options.rival->failed_tests);
    screening.emplace_back("--verdict-only");
    AttemptResults bound = upper_bound_of(grade_with_seed(screening, traces, options.seed), stage);
    if (bound.total() <= options.rival->total) return bound;
  }

  lab::add_each(grader, "--test", {options.tests.begin(), options.tests.end()});
  if (options.is_verdict_only) grader.emplace_back("--verdict-only");
  AttemptResults grade{grade_with_seed(grader, traces, options.seed), {.first_seed = options.seed}};
  for (const lab::TestResult& test : grade.tests) {
    if (const std::string svg = picture_of(test); !svg.empty()) grade.pictures[test.name] = svg;
  }

  for (int i = 0; i < options.fresh; ++i) {
    const std::uint64_t seed = options.first_fresh + static_cast<std::uint64_t>(i);
    const lab::Grade again = grade_with_seed(grader, traces, seed);
    grade.fresh.push_back({seed, again.score(), again.failed_tests()});
  }

  if (options.has_questions) add_questions(grader, stage, attempt, options.first_fresh, grade);
  return grade;
}

AttemptResults compile_and_test(const lab::SubmissionCompiler& compiler,
                                const lab::StageFolder& stage, const Attempt& attempt,
                                const GradingOptions& options) {
  const auto start = std::chrono::steady_clock::now();
  const TemporaryFolder folder;

  lab::CompiledSubmission compiled;
  try {
    compiled = compiler.compile(attempt.files, attempt.replaced, folder.path(), options.objects);
  } catch (const lab::NoPartCompiles& failure) {
    compiled.problem = failure.problem;
  } catch (const lab::CompileLimitExceeded& failure) {
    compiled.problem = {.message = failure.what()};
  }

  AttemptResults grade;
  if (!compiled.grader.empty())
    grade = run_tests(compiled.grader, stage, attempt, options, folder.path() / "traces");
  if (compiled.problem) {
    grade.problem = compiled.problem->message;
    grade.has_compile_error = true;
    grade.broken_folder = compiled.problem->folder;
  }

  grade.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  return grade;
}

}  // namespace

AttemptResults upper_bound_of(lab::Grade partial, const lab::StageFolder& stage) {
  for (const lab::PartWeights& part : partial.parts) {
    if (!std::ranges::contains(stage.parts, part.id, &lab::Part::id)) continue;
    for (const auto& [test, weight] : part.weights) {
      if (!std::ranges::contains(partial.tests, test, &lab::TestResult::name))
        partial.tests.push_back({.name = test, .part = part.id, .passed = true});
    }
  }
  return {std::move(partial), {.is_upper_bound = true}};
}

AttemptResults grade_attempt(const lab::SubmissionCompiler& compiler, const lab::StageFolder& stage,
                             const Attempt& attempt, const GradingOptions& options) {
  AttemptResults grade = compile_and_test(compiler, stage, attempt, options);
  if (!grade.has_compile_error) return grade;
  const std::string folder = suspected_draft(grade.broken_folder, attempt.files, stage);
  if (folder.empty()) return grade;

  // A draft of a later part shouldn't cost any points, so we try again without it.
  Attempt repaired = attempt;
  repaired.files = with_starter_folder(attempt.files, folder, stage);
  AttemptResults retry = grade_attempt(compiler, stage, repaired, options);
  retry.fallback +=
      fmt::format("{}{}/ isn't assigned, so we used the starter's version after a compile error",
                  retry.fallback.empty() ? "" : "; ", folder);
  return retry.total() > grade.total() ? retry : grade;
}

}  // namespace octet::classroom
