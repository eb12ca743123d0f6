#include "tools/student/hints/hint.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <ranges>

#include "graders/harness/results/frames.h"
#include "runtime/read_file.h"
#include "runtime/support/builtin_properties.h"
#include "runtime/terminal/capabilities.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/open_drills.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/shared/lessons/steps.h"
#include "tools/student/hints/lesson_hints.h"
#include "tools/student/hints/offer.h"
#include "tools/student/hints/pages.h"
#include "tools/student/hints/ranking.h"

namespace octet::hints {
namespace {

namespace fs = std::filesystem;
using lab::TestResult;
using Tests = std::vector<TestResult>;

constexpr std::size_t max_rules = 2;
constexpr std::size_t max_mistakes = 3;
// Thresholds on fit() for presenting a known mistake as a close match or as a guess. See
// docs/maintain/mutants.md for what they mean.
constexpr double min_close_fit = 0.8;
constexpr double min_loose_fit = 0.45;
// If more tests than this fail, we offer only guesses, because serious mistakes all look alike.
constexpr std::size_t max_telling_failures = 10;

/// Whether the test ran and failed, if only because it reached unwritten code.
bool has_failed(const TestResult& test) {
  return !test.passed && test.part_state == lab::PartState::compiled;
}

/// Returns the tests of one part for which `is_failure` holds.
Tests failures_to_explain(const lab::Grade& grade, const std::string& part,
                          const std::function<bool(const TestResult&)>& is_failure) {
  std::set<std::string> parts = {part};
  for (const TestResult& test : grade.tests) {
    if (part.empty() && !test.earlier) parts.insert(test.part);
  }

  Tests failures;
  for (const TestResult& test : grade.tests) {
    if (is_failure(test) && !test.is_outdated && parts.contains(test.part))
      failures.push_back(test);
  }
  if (failures.empty()) return {};

  // Prefer the latest run, whose report is on the student's screen.
  if (!std::ranges::all_of(failures, &TestResult::earlier))
    std::erase_if(failures, std::mem_fn(&TestResult::earlier));
  const std::string first = failures.front().part;
  std::erase_if(failures, [&](const TestResult& test) { return test.part != first; });
  return failures;
}

/// Returns the line identifying a handler that threw, crashed or hung, or an empty string for other
/// failures.
std::string failed_handler(const TestResult& test) {
  const std::string message = test.first_message();
  return test.violation.property == handler_property ? message.substr(0, message.find('\n')) : "";
}

/// Returns the innermost stack frame in the student's code, or an empty string.
std::string own_frame(const TestResult& test) {
  for (const std::string& frame : test.trace) {
    if (std::string own = grading::own_frame(frame); !own.empty()) return own;
  }
  return "";
}

Evidence evidence_of(const lab::Grade& grade, const Tests& failures) {
  Evidence evidence;
  for (const TestResult& test : failures) {
    const bool falls_back_on_claim = test.violation.rules.empty() && failed_handler(test).empty();
    evidence.failed[test.name] = falls_back_on_claim ? test.claimed_rules : test.violation.rules;
  }

  for (const TestResult& test : grade.tests) {
    if (test.passed) evidence.passed.insert(test.name);
  }
  return evidence;
}

/// Crashes and failed audits need a separate hint, because they violate no particular rule and
/// match few known mistakes. Returns an empty string for any other failure.
std::string crash_hint(const TestResult& test) {
  if (test.fails_audit) {
    return fmt::format(
        "in {}, a node acts differently when its events are replayed.\n\n"
        "What does its code read besides its own members, the event and the context? Think of "
        "global and\nstatic variables, addresses, and other sources of time or randomness.\n",
        test.name);
  }

  constexpr std::string_view nudge =
      "What does your code take for granted there? Check whether the unexpected value came with "
      "the input,\nwhich may be invalid, late or a duplicate, or was left behind by an earlier "
      "event. If a timer has fired,\nask whether its purpose still exists.\n";

  const std::string frame = own_frame(test);
  if (!frame.empty()) {
    return fmt::format("in {}, your code stops in {}.\n\n{}", test.name, frame, nudge);
  }
  const std::string handler = failed_handler(test);
  if (handler.empty()) return "";
  return fmt::format("in {}, find out why {}\n\n{}", test.name, handler, nudge);
}

/// Quotes the most relevant rules, always including the one cited by `first`, the failure shown on
/// the scorecard.
std::string rules_hint(const Evidence& evidence, const std::string& first, const fs::path& root) {
  std::vector<std::string> numbers = likely_rules(evidence, max_rules);
  const std::vector<std::string>& shown = evidence.failed.at(first);
  if (!shown.empty() && !std::ranges::contains(numbers, shown.front()))
    numbers.back() = shown.front();

  std::map<fs::path, std::string> pages;
  for (const std::string& number : numbers) {
    const lab::Rule rule = lab::find_rule(root, number);
    if (!rule.text.empty()) pages[rule.page] += rule.text;
  }
  if (pages.empty()) return "Compare your code with each rule in the part's lesson.\n";

  std::vector<std::string> texts;
  for (const auto& [page, rules] : pages) {
    texts.push_back(fmt::format("Compare your code with each sentence here, from {}:\n\n{}",
                                page.string(), rules));
    const std::string reading = lab::load_lesson(root / page.parent_path()).first_reading();
    if (!reading.empty()) texts.push_back("To read more:\n\n" + reading);
  }
  return fmt::to_string(fmt::join(texts, "\n"));
}

/// Whether the failures point to a particular mechanism. Random and exhaustive tests don't, since
/// they catch all kinds of mistakes with the same message.
bool is_telling(const Evidence& evidence) {
  const auto is_directed = [](const auto& failure) { return !is_general(failure.first); };
  return evidence.failed.size() <= max_telling_failures &&
         std::ranges::any_of(evidence.failed, is_directed);
}

/// Lists the known mistakes that break the same rule in the same test, or returns an empty string.
std::string same_failure_hint(const TestResult& failure, const Evidence& evidence,
                              std::vector<Mistake> known) {
  std::erase_if(known, [&](const Mistake& mistake) {
    return !mistake.must_fail.contains(failure.name) ||
           !std::ranges::contains(mistake.rules, failure.violation.rule);
  });
  if (known.empty()) return "";

  return fmt::format("known mistakes that also break rule {} in {}.\n\n- {}\n",
                     failure.violation.rule, failure.name,
                     fmt::join(likely_mistakes(evidence, known, max_mistakes), "\n- "));
}

std::string mistakes_hint(const Evidence& evidence, const std::vector<Mistake>& known) {
  const auto best = [&](double min_fit) {
    std::vector<Mistake> fitting = known;
    std::erase_if(fitting, [&](const Mistake& each) { return fit(evidence, each) < min_fit; });
    return fmt::to_string(fmt::join(likely_mistakes(evidence, fitting, max_mistakes), "\n- "));
  };

  const std::string close = best(min_close_fit);
  if (!close.empty() && is_telling(evidence)) {
    return fmt::format(
        "These known mistakes fail the tests in much the same way as your solution:\n\n- {}\n\n"
        "Yours may be a different mistake, but it probably breaks the same rule.\n",
        close);
  }
  if (!close.empty()) {
    return fmt::format(
        "Many different mistakes fail like your solution, so these are only guesses:\n\n- {}\n\n"
        "The failing run is better evidence. Look for the first step that surprises you.\n",
        close);
  }

  const std::string loose = best(min_loose_fit);
  const std::string guesses =
      loose.empty()
          ? "No known mistake fails like your solution."
          : "These known mistakes share some of your failures, so they are only guesses:\n\n- " +
                loose;
  return guesses +
         "\n\nThe failing run is the best evidence. Look for the first step that surprises you.\n";
}

/// Returns the failure that the scorecard shows or, if that belongs to another part, the first one
/// in the order of the lesson's steps.
const TestResult& failure_on_screen(const lab::Grade& grade, const Tests& failures,
                                    const fs::path& stage) {
  std::vector<std::string> names = {grade.first_failure};
  for (const lab::Step& step : find_steps(stage, failures.front().part)) {
    names.insert(names.end(), step.tests.begin(), step.tests.end());
  }

  for (const std::string& name : names) {
    const auto failure = std::ranges::find(failures, name, &TestResult::name);
    if (failure != failures.end()) return *failure;
  }
  return failures.front();
}

/// Returns the failure that the hints are about, if there is one.
std::optional<TestResult> failure_to_explain(const lab::Grade& grade, const fs::path& stage,
                                             const std::string& part) {
  const std::string mistaken = part_with_mistake(grade, part);
  const Tests failures = failures_to_explain(grade, mistaken.empty() ? part : mistaken, has_failed);
  if (failures.empty()) return std::nullopt;
  return failure_on_screen(grade, failures, stage);
}

std::string regression_hint(const TestResult& test, const lab::Regression& regression) {
  return fmt::format(
      "{0} belongs to step {1} and has passed before, with the same seed.\n\n"
      "It has broken during your work on step {2}, so you are still at step {2}. Begin with what "
      "you "
      "have\nchanged since then. Which of those changes plays a part in the failing run?\n",
      test.name, regression.step_of_test, regression.current_step);
}

/// Returns the hints about `shown`, which is one of the tests that reveal `mistakes`.
std::vector<std::string> hints_about_mistake(const lab::Grade& grade, const TestResult& shown,
                                             const Tests& mistakes, const LessonHints& lesson,
                                             const fs::path& stage) {
  const Evidence evidence = evidence_of(grade, mistakes);

  // A mistake that shares no failure with the solution can't reach `min_loose_fit`.
  const std::vector<Mistake> known =
      read_mistakes(stage, std::ranges::to<std::vector>(std::views::keys(evidence.failed)));

  std::string heading = "your solution has failed " + shown.name;
  if (mistakes.size() > 1) heading += fmt::format(" and {} more", mistakes.size() - 1);
  heading += ".\n\n";

  std::vector<std::string> hints = {crash_hint(shown)};
  std::ranges::copy(lesson.best, std::back_inserter(hints));
  hints.push_back(same_failure_hint(shown, evidence, known));
  std::ranges::copy(lesson.others, std::back_inserter(hints));
  hints.push_back(heading + rules_hint(evidence, shown.name, stage.parent_path()));
  hints.push_back(heading + mistakes_hint(evidence, known));

  std::erase(hints, "");
  return hints;
}

}  // namespace

std::optional<Graded> latest_grade(const lab::Project& project,
                                   const std::vector<lab::StageFolder>& stages,
                                   const std::string& part) {
  std::map<fs::file_time_type, Graded> by_time;

  const fs::path program_file = project.state() / program_grade_file;
  const std::optional<lab::Grade> of_program = lab::read_stored_grade(program_file);
  if (of_program && std::ranges::contains(stages, of_program->stage, &lab::StageFolder::number)) {
    by_time[fs::last_write_time(program_file)] = {.grade = *of_program};
  }

  for (const lab::StageFolder& stage : stages) {
    const std::optional<lab::OpenDrill> drill = find_open_drill(project, stage);
    const auto grade = drill ? lab::read_stored_grade(drill->grade_file) : std::nullopt;
    if (!grade || (!part.empty() && !grade->has_tests_of(part))) continue;
    by_time[fs::last_write_time(drill->grade_file)] = {.grade = *grade, .drill = drill->name};
  }

  // Of the starter's grades we read only the latest, since any of the others might be refused.
  const lab::SavedGrades saved(project);
  const auto saved_at = [&](const lab::StageFolder& stage) { return saved.saved_at(stage.number); };
  const lab::StageFolder stage = std::ranges::max(stages, {}, saved_at);
  if (const std::optional<lab::Grade> grade = saved.last(stage.number)) {
    by_time[saved_at(stage).value()] = {.grade = without_abandoned_parts(*grade, stage),
                                        .is_of_starter = true};
  }

  if (by_time.empty()) return std::nullopt;
  return by_time.rbegin()->second;
}

std::vector<std::string> hints_for(const lab::Grade& grade, const fs::path& stage,
                                   const std::string& part) {
  const std::optional<TestResult> shown = failure_to_explain(grade, stage, part);
  if (!shown) return {};

  const auto regression = find_regression(find_steps(stage, shown->part), grade, *shown);
  const LessonHints lesson = lesson_hints(*shown, stage, regression);
  const Tests mistakes = failures_to_explain(grade, part, &TestResult::shows_mistake);

  std::vector<std::string> hints = std::ranges::contains(mistakes, shown->name, &TestResult::name)
                                       ? hints_about_mistake(grade, *shown, mistakes, lesson, stage)
                                       : lesson.best;
  if (regression) hints.insert(hints.begin(), regression_hint(*shown, *regression));

  for (std::size_t i = 0; i < hints.size(); ++i) {
    hints[i].insert(0,
                    fmt::format("Hint {} of {} for part {}: ", i + 1, hints.size(), shown->part));
  }
  return hints;
}

std::string part_to_explain(const lab::Grade& grade) {
  const Tests failures = failures_to_explain(grade, part_with_mistake(grade), has_failed);
  return failures.empty() ? "" : failures.front().part;
}

std::string part_with_mistake(const lab::Grade& grade, const std::string& part) {
  const Tests mistakes = failures_to_explain(grade, part, &TestResult::shows_mistake);
  return mistakes.empty() ? "" : mistakes.front().part;
}

std::string failure_key(const lab::Grade& grade, const fs::path& stage, const std::string& part) {
  const std::optional<TestResult> shown = failure_to_explain(grade, stage, part);
  if (!shown) return "";

  const lab::Violation& violation = shown->violation;
  return fmt::format("failure: {} | {} | {} | {}\n", violation.rule, violation.property,
                     violation.location, shown->missing_code);
}

std::string next_hint(const std::string& key, const std::vector<std::string>& hints,
                      const fs::path& shown) {
  // We compare the texts too, so that no hint is skipped if the same failure gets other hints.
  const std::string before = try_read_file(shown).value_or("");
  std::string all;
  for (const std::string& hint : hints) {
    all += (all.empty() ? "" : "\n") + hint;
    if (before.starts_with(key + all)) continue;
    lab::write_with_folders(shown, key + all);
    if (&hint == &hints.back()) return hint;
    return fmt::format("{}\nFor the next hint, {} again.\n", hint,
                       is_inside_watch() ? "press h" : "run this command");
  }
  return all;
}

}  // namespace octet::hints
