#include "tools/student/subcommands/advice.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/terminal/capabilities.h"
#include "runtime/terminal/screen.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/building/borrowing.h"
#include "tools/shared/files/stored_json.h"
#include "tools/shared/lessons/steps.h"
#include "tools/student/hints/offer.h"
#include "tools/student/plan/offers.h"
#include "tools/student/plan/route.h"
#include "tools/student/subcommands/warnings.h"

namespace octet::lab {
namespace {

using Kind = grading::GradedCode::Kind;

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

  const bool has_garbage = test->output.contains("uninitialized");
  if (!has_garbage) {
    std::erase_if(warnings,
                  [](const Warning& each) { return each.rank == Warning::Rank::unset_field; });
  }
  return warnings;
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

}  // namespace

void offer_our_parts(const GradingJob& job, const Grade& grade) {
  if (job.kind != Kind::starter || job.build.on_reference) return;
  for (const Part& part : job.parts()) {
    for (const Part& other : borrowable_for_tests(job.stage, part)) {
      const auto stops_there = [&](const TestResult& test) {
        return test.part == part.id && test.missing_code.contains("/starter/" + other.folder + "/");
      };
      if (std::ranges::none_of(grade.tests, stops_there)) continue;
      fmt::print("{0} needs {1}. Write it first, or borrow ours: ./lab grade {0} --on-reference\n",
                 part.id, other.id);
      return;
    }
  }
}

void print_advice(const GradingJob& job, const Grades& grades, std::size_t report_rows) {
  const auto& [grade, previous, saved] = grades;
  if (grade.complete && grade.failed_tests().empty()) print_hidden_bugs(job);

  const std::vector<Warning> warnings = warnings_about_failure(job, grade);
  if (is_inside_watch()) {
    for (const Warning& each : warnings) fmt::print("Warning: {}\n", printable_line(each.text));
    if (saved) print_things_to_try(job, grade, previous);
    return;
  }

  const std::optional<Screen> screen = screen_of_failure(job, grade);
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

}  // namespace octet::lab
