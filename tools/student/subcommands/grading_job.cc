#include "tools/student/subcommands/grading_job.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "runtime/terminal/capabilities.h"
#include "runtime/terminal/screen.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/console/terminal.h"
#include "tools/shared/files/stored_json.h"
#include "tools/shared/files/yaml_value.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/shared/grading/open_drills.h"
#include "tools/shared/grading/sealed.h"
#include "tools/shared/lessons/steps.h"
#include "tools/shared/submission/submission.h"
#include "tools/student/hints/offer.h"
#include "tools/student/plan/route.h"
#include "tools/student/subcommands/advice.h"
#include "tools/student/subcommands/giving_up.h"
#include "tools/student/subcommands/gradescope.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

using Kind = grading::GradedCode::Kind;

/// Returns the ids of the parts to compile. If the student has not started any, we build the first
/// on her route so that the report can show where to start.
std::vector<std::string> parts_to_build(const GradingJob& job) {
  if (job.settings.only_lists && !are_my_tests(job.parts())) return {};
  if (job.selection.is_partial() || job.kind == Kind::reference) return ids_of(job.parts());

  const std::vector<Part> begun = started_parts(job.stage);
  if (!begun.empty()) return ids_of(begun);

  const std::vector<std::string> ids = ids_of(job.stage.parts);
  const auto first = std::ranges::find_first_of(ids, plan::route_of(job.project));
  return {first == ids.end() ? ids.front() : *first};
}

int safety_cap_of(const Project& project) {
  const fs::path file = project.root() / safety_cap_file;
  return exists(file) ? YamlValue::load(file).number(100) : grading::default_safety_cap;
}

/// Updates the symlink that ./lab view opens when given no argument.
void link_latest_failure(const Project& project, const Grade& grade) {
  std::error_code other_run;  // ignored, since a concurrent run might race with us
  fs::remove(project.latest_failure(), other_run);
  const TestResult* const test = grade.find(grade.first_failure);
  if (test == nullptr || test->trace_file.empty()) return;
  fs::create_symlink(fs::relative(test->trace_file, project.latest_failure().parent_path()),
                     project.latest_failure(), other_run);
}

Command grading_command(Command command, const GradingJob& job, const fs::path& traces) {
  const auto pass = [&](const char* option, const std::string& value) {
    if (!value.empty()) add_words(command, {option, value});
  };

  add_words(command, job.settings.forwarded);
  add_words(command, job.selection.seeds);
  pass("--junit", job.settings.junit);
  pass("--gradescope", job.settings.gradescope);
  pass("--json", job.settings.json);
  const int safety_cap = job.settings.safety_cap.value_or(safety_cap_of(job.project));
  pass("--safety-cap", std::to_string(job.settings.has_safety_cap ? safety_cap : 100));
  pass("--traces", traces);
  if (const std::optional<int> step = job.selection.step) {
    const std::size_t count = steps_of(job.stage, job.parts().front()).size();
    pass("--step-name", fmt::format("step {} of {}", *step, count));
  }

  // A results file has every failure, whereas the scorecard omits those of later steps.
  const GradingJob::Settings& settings = job.settings;
  const bool has_file = !(settings.json + settings.junit + settings.gradescope).empty();
  if (!has_file || is_inside_watch()) command.emplace_back("--explain-first-step");
  return command;
}

/// Passes the lesson's steps to the grader, which runs and reports the tests in that order.
void add_steps(Command& command, const StageFolder& stage) {
  for (const Part& part : stage.parts) {
    for (const Step& step : steps_of(stage, part)) {
      if (step.tests.empty()) continue;
      command.push_back(fmt::format("--step-tests={}", fmt::join(step.tests, ",")));
    }
  }
}

/// Completes a partial grade of the starter with the `previous` results of the other tests.
Grade with_earlier_results(const GradingJob& job, const Grade& partial, const Grade& previous) {
  Grade grade = merged(previous, partial);

  const auto last_graded = SavedGrades(job.project).saved_at(job.stage.number);
  if (last_graded && plan::last_edit(job.stage) > *last_graded) {
    for (TestResult& test : grade.tests) test.is_outdated = test.earlier;
  }
  return grade;
}

/// Saves and returns the grade of the starter or of a --program.
Grade save_grade(const GradingJob& job, Grade grade, const Grade& previous) {
  grade.safety_cap = safety_cap_of(job.project);
  if (job.kind == Kind::starter && (job.selection.is_partial() || !grade.complete)) {
    grade = with_earlier_results(job, grade, previous);
  }
  record_history(job.stage, previous, job.selection.step, grade);

  if (job.kind == Kind::program) {
    write_stored_grade(job.project.state() / hints::program_grade_file, grade);
  } else {
    SavedGrades(job.project).save(grade);
  }
  return grade;
}

/// Keeps the grade of a practice drill for ./lab hint.
void save_drill_grade(const GradingJob& job, const Grade& grade) {
  if (job.kind != Kind::drill || are_my_tests(job.parts())) return;
  const std::optional<OpenDrill> drill = find_open_drill(job.project, job.stage);
  if (drill) write_stored_grade(drill->grade_file, grade);
}

/// A rerun ends with the score of its one test, which must not be mistaken for the real one.
void repeat_score(const GraderRun& ran) {
  const auto results = nlohmann::json::parse(ran.json);
  const double max = results.at("max_score");
  const std::string score = max > 0 ? fmt::format("{}/{}", ran.grade().score().value(), max)
                                    : fmt::format("{} bonus", ran.grade().bonus().value());
  fmt::print("score: {} in all; the line above counts only the test that ran again\n", score);
}

/// Reruns the first test that appears to have a memory error under AddressSanitizer, which can
/// pinpoint the line. The score is unaffected. Returns the number of rows in the report that is now
/// on the screen.
std::size_t repeat_with_sanitizer(const GradingJob& job, const GraderRun& ran) {
  const Grade grade = ran.grade();
  const auto test = std::ranges::find_if(grade.tests, &TestResult::suspects_memory);
  if (test == grade.tests.end()) return ran.rows_shown;

  fmt::print(stderr,
             "\n{} may have a memory error, so it runs again with the sanitizer. This does not "
             "affect your score.\n",
             test->name);

  try {
    const GraderProgram program(
        job.project, job.stage,
        {.kind = job.build.kind, .parts = {test->part}, .sanitizer = "address"});
    Command command = program.command();
    add_words(command, {"--test", test->name, "--seed", std::to_string(test->seed)});
    if (is_inside_watch()) print_now("\f");  // see tools/student/watch/result.cc

    const GraderRun again = run_grader(command, GraderOutput::shown);
    if (!is_inside_watch()) repeat_score(ran);
    return again.rows_shown + 1;
  } catch (const Failure& problem) {
    fmt::print(stderr, "The sanitizer cannot run: {}\n", problem.what());
    return stdout_screen().value_or(Screen()).rows;
  }
}

/// Runs the selected tests, showing the grader's output. Throws NoResult after a machine fault,
/// unless the grader has reported that fault itself.
GraderRun run_tests(const GradingJob& job, const Command& grader) {
  const fs::path traces = job.project.state() / "traces" / std::to_string(job.stage.number);
  fs::create_directories(traces);
  const Command command = grading_command(grader, job, fs::proximate(traces));
  GraderRun ran = run_grader(command, GraderOutput::shown);

  const bool is_on_scorecard = ran.status == exit_status::no_result;
  if (ran.machine_fault && !is_on_scorecard) throw NoResult(*ran.machine_fault);
  return ran;
}

/// Whether the job runs graded tests on the student's own solution, and thus shows her progress.
bool tracks_progress(const GradingJob& job) {
  return (job.kind == Kind::starter || job.kind == Kind::program) && !are_my_tests(job.parts());
}

/// Whether the build can compile the job's solution with a sanitizer.
bool has_sanitizer(const GradingJob& job) {
  return (job.kind == Kind::starter || job.kind == Kind::reference) && !job.build.sealed &&
         !job.build.on_reference;
}

/// Returns the saved grade that the job will update, if any. Reading it before the tests run means
/// that we refuse a later release's file before there is a verdict to lose.
Grade previous_grade(const GradingJob& job) {
  if (!tracks_progress(job)) return {};
  if (job.kind == Kind::program) {
    return read_stored_grade(job.project.state() / hints::program_grade_file).value_or(Grade());
  }

  const Grade saved = SavedGrades(job.project).last(job.stage.number).value_or(Grade());
  return without_abandoned_parts(saved, job.stage);
}

/// Records the tests that have finished, and then prints the advice that follows the scorecard.
void follow_up(const GradingJob& job, const GraderRun& ran, const Grade& previous) {
  const Grade grade = without_unfinished_tests(ran.grade());
  if (grade.complete) gradescope::add_leaderboard(job.settings.gradescope, job.stage, grade);
  std::optional<Grade> saved;
  if (tracks_progress(job)) saved = save_grade(job, grade, previous);
  save_drill_grade(job, grade);

  offer_our_parts(job, grade);
  const bool may_repeat = grade.complete && has_sanitizer(job);
  const std::size_t report_rows = may_repeat ? repeat_with_sanitizer(job, ran) : ran.rows_shown;
  print_advice(job, {.now = grade, .previous = previous, .saved = saved}, report_rows);
}

}  // namespace

int grade_with(const GradingJob& job, Command grader) {
  add_steps(grader, job.stage);
  add_each(grader, "--part", job.selection.parts);
  add_each(grader, "--test", job.selection.tests);
  if (job.settings.only_lists) {
    grader.emplace_back("--list");
    return run(grader);
  }

  const Grade previous = previous_grade(job);
  const GraderRun ran = run_tests(job, grader);
  if (ran.verdict) link_latest_failure(job.project, *ran.verdict);
  if (ran.verdict) follow_up(job, ran, previous);
  return ran.status;
}

int build_and_grade(const GradingJob& job) {
  if (job.kind == Kind::starter) {  // warn early about files that a submission can't contain
    const std::string refused = remarks(read_submission(job.stage.folder / "starter", job.stage));
    if (!refused.empty()) {
      fmt::print(stderr, "A submission cannot contain these files:\n{}\n", refused);
    }
  }

  if (job.kind == Kind::starter && job.build.on_reference && !job.build.sealed &&
      job.parts().size() == 1) {
    fmt::print(stderr, "{}", how_to_give_up(job.project, job.stage, job.parts().front()));
  }

  GraderRequest request = job.build;
  request.parts = parts_to_build(job);
  const GraderProgram program(job.project, job.stage, request);
  if (job.build.sealed) check_jail(/*accepts_weak_jail=*/true);  // the code is the user's own

  Command grader = program.command();
  for (const Part& part : job.parts()) {
    if (!std::ranges::contains(request.parts, part.id)) grader.push_back("--not-begun=" + part.id);
  }
  return grade_with(job, grader);
}

}  // namespace octet::lab
