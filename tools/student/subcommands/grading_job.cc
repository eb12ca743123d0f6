#include "tools/student/subcommands/grading_job.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "runtime/terminal/screen.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/building/borrowing.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/stored_json.h"
#include "tools/shared/files/yaml_value.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/shared/grading/open_drills.h"
#include "tools/shared/grading/sealed.h"
#include "tools/shared/lessons/steps.h"
#include "tools/shared/submission/submission.h"
#include "tools/student/hints/offer.h"
#include "tools/student/plan/offers.h"
#include "tools/student/plan/route.h"
#include "tools/student/subcommands/giving_up.h"
#include "tools/student/subcommands/gradescope.h"
#include "tools/student/subcommands/warnings.h"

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
  pass("--safety-cap",
       std::to_string(job.settings.has_safety_cap ? safety_cap_of(job.project) : 100));
  pass("--traces", traces);

  // A results file has every failure, whereas the scorecard omits those of later steps.
  const GradingJob::Settings& settings = job.settings;
  const bool has_file = !(settings.json + settings.junit + settings.gradescope).empty();
  if (!has_file) command.emplace_back("--explain-first-step");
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

/// Tells the student if a test stopped at another part of this stage, which she could borrow.
void offer_our_parts(const GradingJob& job, const Grade& grade) {
  if (job.kind != Kind::starter || job.build.on_reference) return;
  for (const Part& part : job.parts()) {
    for (const Part& other : borrowable_for_tests(job.stage, part)) {
      const auto stops_there = [&](const TestResult& test) {
        return test.part == part.id &&
               test.missing_code.find("/starter/" + other.folder + "/") != std::string::npos;
      };
      if (std::ranges::none_of(grade.tests, stops_there)) continue;
      fmt::print("{0} needs {1}. Write it first, or borrow ours: ./lab grade {0} --on-reference\n",
                 part.id, other.id);
      return;
    }
  }
}

/// Returns the screen that the grader has fitted a failure report to, if it has done so.
std::optional<Screen> screen_of_failure(const GradingJob& job, const Grade& grade) {
  if (grade.first_failure.empty() || std::ranges::contains(job.settings.forwarded, "--full"))
    return std::nullopt;
  return stdout_screen();
}

/// Mentions the bugs that are nearly certain, which the tests can miss by luck.
void print_hidden_bugs(const GradingJob& job) {
  if (job.kind != Kind::starter) return;
  std::vector<Warning> warnings = find_warnings(job.project, job.stage, job.parts());
  std::erase_if(warnings,
                [](const Warning& each) { return each.rank != Warning::Rank::near_certain_bug; });
  if (warnings.empty()) return;

  print_wrapped("\nNo test has noticed, but your code probably has a bug:");
  for (const Warning& warning : warnings) print_wrapped("  " + printable_line(warning.text));
}

/// Returns the warnings about the part whose failure the scorecard shows.
std::vector<Warning> warnings_about_failure(const GradingJob& job, const Grade& grade) {
  const TestResult* const test = grade.find(grade.first_failure);
  if (job.kind != Kind::starter || test == nullptr || !test->shows_mistake()) return {};

  std::vector<Part> parts = job.parts();
  std::erase_if(parts, [&](const Part& part) { return part.id != test->part; });
  std::vector<Warning> warnings = find_warnings(job.project, job.stage, parts);

  const bool has_garbage = test->output.find("uninitialized") != std::string::npos;
  if (!has_garbage) {
    std::erase_if(warnings,
                  [](const Warning& each) { return each.rank == Warning::Rank::unset_field; });
  }
  return warnings;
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
    const GraderRun again = run_grader(command, GraderOutput::shown);
    repeat_score(ran);
    return again.rows_shown + 1;
  } catch (const Failure& problem) {
    fmt::print(stderr, "The sanitizer cannot run: {}\n", problem.what());
    return stdout_screen().value_or(Screen()).rows;
  }
}

bool has_full_marks(const Grade& grade, const Part& part) {
  return grade.score_of(part.id) + grade.hidden_points(part.id) >= part.points;
}

/// If the run found no mistake, suggests what to do with a part that it completed. We prefer one
/// that was still unfinished in the `previous` grade.
void print_things_to_try(const GradingJob& job, const Grade& grade, const Grade& previous) {
  std::vector<Part> done = job.parts();
  std::erase_if(done, [&](const Part& part) { return !has_full_marks(grade, part); });
  if (job.kind != Kind::starter || done.empty() || !grade.first_failure.empty()) return;

  const Part* part = &done.back();
  for (const Part& each : done) {
    if (!has_full_marks(previous, each)) part = &each;
  }

  fmt::print("\n");
  if (!has_full_marks(previous, *part) && plan::ends_main_path(job.stage, *part)) {
    fmt::print("Congratulations! You have finished the last part of the main path.\n");
  }
  const std::string offers = plan::things_to_try(job.project, job.stage, *part);
  fmt::print("Part {} is complete.{}\n{}\n", part->id,
             offers.empty() ? "" : " Now you can:", offers);
}

/// Whether a part now earns fewer points than in the `previous` grade, because a test has got
/// worse. A test that runs for the first time can cap the score too, but that is no step backward.
bool has_lost_points(const GradingJob& job, const Grade& known, const Grade& previous) {
  const auto is_worse = [&](const TestResult& now) {
    const TestResult* const before = previous.find(now.name);
    if (before == nullptr || now.passed) return false;
    return before->passed || (now.triggers_cap && !before->triggers_cap);
  };
  if (std::ranges::none_of(known.tests, is_worse)) return false;

  return std::ranges::any_of(job.parts(), [&](const Part& part) {
    return known.score_of(part.id) < previous.score_of(part.id);
  });
}

/// What we tell the student after the scorecard.
struct Advice {
  std::optional<NextStep> step = {};
  std::optional<Regression> regression = {};  // of the failure that the scorecard shows
  bool has_score_fallen = false;
  bool has_hint = false;
};

std::optional<Regression> shown_regression(const GradingJob& job, const Grade& known) {
  const TestResult* const shown = known.find(known.first_failure);
  if (shown == nullptr) return std::nullopt;
  const Part part = select_parts(job.stage, {shown->part}).at(0);
  return find_regression(steps_of(job.stage, part), known, *shown);
}

/// Suggests the next step based on `known`, which includes earlier results. We omit the step if the
/// scorecard already shows where to start or a compile error has to be fixed first.
Advice advice_after(const GradingJob& job, const Grade& grade, const Grade& known,
                    const Grade& previous) {
  const bool has_mistake = std::ranges::any_of(grade.tests, &TestResult::shows_mistake);
  const bool has_begun = has_mistake || std::ranges::any_of(grade.tests, &TestResult::passed);
  const bool compiles =
      !std::ranges::contains(grade.tests, PartState::broken, &TestResult::part_state);

  Advice advice;
  advice.regression = shown_regression(job, known);
  advice.has_score_fallen = has_mistake && !advice.regression && job.kind == Kind::starter &&
                            has_lost_points(job, known, previous);
  advice.has_hint = has_mistake && hints::has_hints(job.stage.folder);
  if (!has_begun || !compiles) return advice;

  // For a --program, we suggest steps only from the parts that it is graded on.
  advice.step = job.kind == Kind::program
                    ? next_step(job.stage, known, select_parts(job.stage, job.selection.parts))
                    : plan::what_next(job.project);
  return advice;
}

/// Says where the student stands, briefly enough to share a row with the count of warnings.
std::string standing(const Advice& advice) {
  if (advice.regression) {
    return fmt::format("You are at step {}; this test of step {} passed before.",
                       advice.regression->current_step, advice.regression->step_of_test);
  }
  if (advice.has_score_fallen) return "Your score fell, but a fix can expose another bug.";
  return advice.step ? "You are at " + advice.step->headline + "." : "";
}

/// Prints what fits below a failure report of `report_rows`, without scrolling any of it away.
void print_below_report(const Advice& advice, std::vector<Warning> warnings, Screen screen,
                        std::size_t report_rows) {
  constexpr std::size_t last_rows = 2;  // the grader leaves these for our advice and the prompt
  const std::size_t free_rows = screen.rows - std::min(screen.rows, report_rows + last_rows);
  const std::string listed = warnings_within(warnings, {screen.columns, free_rows});
  fmt::print("{}", listed);
  if (!listed.empty()) warnings.clear();

  // A likely bug says more than our usual advice does, but only a nearly certain one says more than
  // a regression.
  const auto needed =
      advice.regression ? Warning::Rank::near_certain_bug : Warning::Rank::likely_bug;
  if (!warnings.empty() && warnings.front().rank <= needed) {
    fmt::print("{}\n", in_one_row(warnings.front(), screen.columns));
    return;
  }

  const std::string offer = advice.has_hint ? "Try ./lab hint" : "";
  const std::string row = advice_row(standing(advice), warnings.size(), offer, screen.columns);
  if (!row.empty()) fmt::print("{}\n", row);
}

void print_in_full(const GradingJob& job, const Advice& advice) {
  if (advice.has_score_fallen) fmt::print("{}\n", standing(advice));
  if (advice.step) fmt::print("{}Next: {}\n", plan::why_go_back(job.project), advice.step->text());
  if (advice.has_hint) fmt::print("If you are stuck: ./lab hint\n");
}

/// Runs the selected tests, showing the grader's output. Throws NoResult after a machine fault,
/// unless the grader has reported that fault itself.
GraderRun run_tests(const GradingJob& job, const Command& grader) {
  const fs::path traces = job.project.state() / "traces" / std::to_string(job.stage.number);
  fs::create_directories(traces);
  const Command command = grading_command(grader, job, fs::proximate(traces));
  GraderRun ran = run_grader(command, GraderOutput::shown);

  const bool is_on_scorecard = ran.status == exit_status::no_result;
  if (!ran.machine_fault.empty() && !is_on_scorecard) throw NoResult(ran.machine_fault);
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
  if (grade.complete && grade.failed_tests().empty()) print_hidden_bugs(job);

  const std::optional<Screen> screen = screen_of_failure(job, grade);
  const std::vector<Warning> warnings = warnings_about_failure(job, grade);
  if (!screen) fmt::print("{}", warnings_text(warnings, SIZE_MAX));

  try {
    const Advice advice = saved ? advice_after(job, grade, *saved, previous) : Advice();
    if (screen) {
      print_below_report(advice, warnings, *screen, report_rows);
    } else if (saved) {
      print_things_to_try(job, grade, previous);
      print_in_full(job, advice);
    }
  } catch (const RefusedFile& refusal) {
    // It is the plan or another stage's grade, so the verdict stands.
    fmt::print(stderr, "lab: {}\n", refusal.what());
  }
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
