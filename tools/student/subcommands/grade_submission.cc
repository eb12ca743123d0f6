#include <fmt/format.h>

#include <algorithm>

#include "runtime/temporary_folder.h"
#include "runtime/text/shell_quote.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/grading/sealed.h"
#include "tools/shared/grading/submission_compiler.h"
#include "tools/shared/submission/submission.h"
#include "tools/shared/submission/suspicious_code.h"
#include "tools/student/subcommands/gradescope.h"
#include "tools/student/subcommands/grading_job.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

/// Tells the student about files that were rejected or are missing from the graded parts.
std::string remarks_on(Submission submission, const GradingJob& job) {
  std::erase_if(submission.missing, [&](const fs::path& file) {
    const auto part = std::ranges::find(job.stage.parts, file.begin()->string(), &Part::folder);
    return !job.selection.parts.empty() && part != job.stage.parts.end() &&
           !std::ranges::contains(job.selection.parts, part->id);
  });
  const auto has_work = check_has_work(submission, job.stage);
  return (has_work ? "" : has_work.error() + '\n') + remarks(submission);
}

int compile_and_grade(const GradingJob& job, const Submission& submission) {
  if (const auto findings = find_suspicious_code(submission, job.stage.files); !findings.empty()) {
    fmt::print(stderr, "Suspicious code in this submission:\n{}\n", findings);
  }

  // Gradescope's image gets its grader this way, perhaps under an emulator that has no seccomp.
  const StageFolder stage = with_only(job.stage, job.parts());
  if (job.settings.only_lists) {
    return grade_with(job, {SubmissionCompiler::build_given(job.project, stage, job.build.sealed)});
  }

  if (job.build.sealed) {
    build(job.project, {.target = "octet_jail", .owner = "the grader", .title = "the jail"});
    check_jail(job.settings.accepts_weak_jail);
  }
  const SubmissionCompiler compiler(job.project, stage, job.build.sealed);
  if (job.build.sealed) check_hidden(job.project, job.stage);

  const TemporaryFolder folder;
  Command grader = compiler
                       .compile(with_starter_files(submission, job.stage),
                                perhaps_replaced(submission), folder.path())
                       .grader;
  grader.emplace_back("--solution=submission");
  // On Gradescope we omit --source, so that the report does not name a folder that doesn't exist on
  // the student's machine.
  if (job.settings.gradescope.empty()) {
    add_words(grader, {"--source", printable_line(shell_quote(job.submission))});
  }
  return grade_with(job, grader);
}

/// Beside a course file, we grade as a student would see it: with the course's safety cap, and
/// without the hidden tests of an open assignment unless --test asks for them.
GradingJob with_course_setup(GradingJob job) {
  const char* const file = fs::exists("course.yaml") ? "course.yaml" : "course.yml";
  if (!fs::exists(file)) return job;

  const Captured ran = capture(
      {build_tool(job.project, "lab_course_setup"), file, std::to_string(job.stage.number)});
  if (ran.status != 0) throw Failure(ran.output);
  const auto setup = nlohmann::json::parse(ran.output);
  job.settings.safety_cap = setup.at("safety_cap").get<int>();

  std::vector<std::string>& tests = job.selection.tests;
  if (!tests.empty() && !job.selection.step) return job;

  std::vector<std::string> visible = tests;
  const std::vector<std::string> parts = ids_of(job.parts());
  for (const auto& [test, part] : setup.at("parts").items()) {
    if (tests.empty() && std::ranges::contains(parts, part.get<std::string>()))
      visible.push_back(test);
  }

  std::size_t hidden = 0;
  for (const std::string test : setup.at("hidden")) hidden += std::erase(visible, test);
  if (hidden == 0) return job;

  const std::string advice = "to run them anyway, add --test '*'";
  if (visible.empty()) throw Failure("your course still hides all of these tests; " + advice);
  fmt::print(stderr, "leaving out the tests that your course still hides; {}\n", advice);
  tests = visible;
  return job;
}

/// Formats a score of zero, such as "0/25". As on a scorecard, the total counts challenge points
/// only if no core part is graded.
std::string zero_score(const std::vector<Part>& parts) {
  int core = 0;
  int bonus = 0;
  for (const Part& part : parts) (part.challenge ? bonus : core) += part.points;
  return core > 0 ? fmt::format("0/{}", core) : fmt::format("0/{} bonus", bonus);
}

/// Only the student can tell which of her solutions she meant, so we grade none of them.
class AmbiguousSubmission : public Failure {
 public:
  using Failure::Failure;
};

}  // namespace

int grade_submission(const GradingJob& job) {
  if (!fs::is_directory(job.submission)) {
    throw Failure(fmt::format("there is no folder {}", job.submission));
  }

  std::string remarks;
  try {
    const Submission submission = read_submission(job.submission, job.stage);
    if (!submission.ambiguity.empty())
      throw AmbiguousSubmission("the submission " + submission.ambiguity + "; keep only one");

    remarks = remarks_on(submission, job);
    if (!remarks.empty()) fmt::print(stderr, "{}\n", remarks);

    const int status = compile_and_grade(with_course_setup(job), submission);
    gradescope::add_remarks(job.settings.gradescope, remarks);
    return status;
  } catch (const DoesNotCompile& compile_error) {
    fmt::print("score: {}\n", zero_score(job.parts()));
    const std::string reason = fmt::format("{}\n\n{}", compile_error.what(), remarks);
    gradescope::write(job.settings.gradescope,
                      {{"score", 0}, {"output", reason}, {"stdout_visibility", "visible"}});
    throw;
  } catch (const AmbiguousSubmission& problem) {
    // Without a score, Gradescope would blame the autograder and she would never upload again.
    const std::string reason = fmt::format("Nothing was graded, because {}.", problem.what());
    gradescope::write(job.settings.gradescope, {{"score", 0}, {"output", reason}});
    throw;
  } catch (const std::exception& problem) {
    // Omitting the score makes Gradescope report an autograder failure.
    const std::string reason = problem.what();
    gradescope::write(
        job.settings.gradescope,
        {{"output",
          "Grading failed because of a problem on our side, so this submission has no score yet: " +
              reason}});
    throw;
  }
}

}  // namespace octet::lab
