#include "tools/instructor/class/grading/grading.h"

#include <fmt/format.h>

#include <chrono>
#include <fstream>
#include <sstream>

#include "runtime/random.h"
#include "runtime/temporary_folder.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/json_lines.h"
#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/shared/project/grader_run.h"
#include "tools/shared/system/errors.h"
#include "tools/shared/view/picture/picture.h"
#include "tools/student/quiz/questions.h"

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

AttemptResults compile_and_test(const lab::SubmissionCompiler& compiler,
                                const lab::StageFolder& stage, const Attempt& attempt,
                                const GradingOptions& options) {
  const auto start = std::chrono::steady_clock::now();
  const TemporaryFolder folder;

  lab::Command grader;
  try {
    grader = compiler.compile(attempt.files, attempt.replaced, folder.path());
  } catch (const lab::DoesNotCompile& compile_error) {
    return without_tests(printable(compile_error.what()));
  }

  grader.insert(grader.end(), {"--solution", "starter", "--jobs", test_jobs, "--safety-cap",
                               std::to_string(options.safety_cap)});
  lab::add_each(grader, "--part", lab::ids_of(stage.parts));
  lab::add_each(grader, "--test", {options.tests.begin(), options.tests.end()});
  if (options.is_verdict_only) grader.emplace_back("--verdict-only");

  const fs::path traces = folder.path() / "traces";
  AttemptResults grade{grade_with_seed(grader, traces, options.seed), {.first_seed = options.seed}};
  for (const lab::TestResult& test : grade.tests) {
    if (test.part_state == lab::PartState::broken && grade.problem.empty()) {
      grade.problem = test.first_message();
    }
    if (const std::string svg = picture_of(test); !svg.empty()) grade.pictures[test.name] = svg;
  }

  for (int i = 0; i < options.fresh; ++i) {
    const std::uint64_t seed = options.first_fresh + static_cast<std::uint64_t>(i);
    const lab::Grade again = grade_with_seed(grader, traces, seed);
    grade.fresh.push_back({seed, again.score(), again.failed_tests()});
  }

  if (options.has_questions) add_questions(grader, stage, attempt, options.first_fresh, grade);

  grade.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  return grade;
}

}  // namespace

AttemptResults grade_attempt(const lab::SubmissionCompiler& compiler, const lab::StageFolder& stage,
                             const Attempt& attempt, const GradingOptions& options) {
  AttemptResults grade = compile_and_test(compiler, stage, attempt, options);
  const std::string folder = suspected_draft(grade.problem, attempt.files, stage);
  if (folder.empty()) return grade;

  // A draft of a later part shouldn't cost any points, so we try again without it.
  Attempt repaired = attempt;
  repaired.files = with_starter_folder(attempt.files, folder, stage);
  AttemptResults retry = grade_attempt(compiler, stage, repaired, options);
  retry.fallback +=
      fmt::format("{}{}/ isn't assigned, so we used the starter's version after a compile error",
                  retry.fallback.empty() ? "" : "; ", folder);
  return retry.score() + retry.bonus() > grade.score() + grade.bonus() ? retry : grade;
}

}  // namespace octet::classroom
