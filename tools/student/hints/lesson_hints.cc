#include "tools/student/hints/lesson_hints.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "tools/student/hints/pages.h"

namespace octet::hints {
namespace {

namespace fs = std::filesystem;
using lab::TestResult;

/// How closely a hint fits a failure, with the closest first.
enum class Fit { unwritten, test_and_rule, surprising_rule, test, rule, whole_step, none };

struct Candidate {
  Fit fit = Fit::none;
  std::string origin;  // "step 2 of the lesson"
  lab::StepHint hint;
  bool is_of_breaking_step = false;
};

/// `is_its_step` says whether the hint is in the step that lists the failed test, or that has
/// broken it.
Fit fit_of(const lab::HintKeys& keys, bool is_its_step, const TestResult& failure) {
  const bool has_test = std::ranges::contains(keys.tests, failure.name);
  const bool is_in_scope = has_test || (keys.whole_step && is_its_step);
  if (keys.unwritten) {
    const bool applies = has_test || (keys.tests.empty() && is_its_step);
    return applies && !failure.shows_mistake() ? Fit::unwritten : Fit::none;
  }

  if (keys.rules.empty()) {
    if (!is_in_scope) return Fit::none;
    return has_test ? Fit::test : Fit::whole_step;
  }

  if (!std::ranges::contains(keys.rules, failure.violation.rule)) return Fit::none;
  if (is_in_scope) return Fit::test_and_rule;
  if (!keys.tests.empty() || keys.whole_step) return Fit::none;

  // A test's own hint is about the rules that it was written for, so it can't explain any other.
  const bool is_expected = !is_general(failure.name) &&
                           std::ranges::contains(failure.claimed_rules, failure.violation.rule);
  return is_expected ? Fit::rule : Fit::surprising_rule;
}

/// Adds the hints of `steps` that fit, starting with the latest step, which has broken the test if
/// it `has_regressed`.
void add_candidates(std::span<const lab::Step> steps, const std::string& lesson,
                    const TestResult& failure, bool has_regressed,
                    std::vector<Candidate>& candidates) {
  for (std::size_t number = steps.size(); number > 0; --number) {
    const lab::Step& step = steps[number - 1];
    const bool has_broken_it = has_regressed && number == steps.size();
    const bool is_its_step = has_broken_it || std::ranges::contains(step.tests, failure.name);

    for (const lab::StepHint& hint : step.hints) {
      if (!hint.keys) continue;
      const Fit fit = fit_of(*hint.keys, is_its_step, failure);
      if (fit == Fit::none) continue;
      candidates.push_back(
          {fit, fmt::format("step {} of {}", number, lesson), hint, has_broken_it});
    }
  }
}

/// Chooses among the hints that name their tests and rules. `steps` ends with the student's step,
/// since the hints of later ones are about code that the student hasn't written.
LessonHints keyed_hints(std::span<const lab::Step> steps, const TestResult& failure,
                        bool has_regressed, const fs::path& stage) {
  std::vector<Candidate> candidates;
  add_candidates(steps, "the lesson", failure, has_regressed, candidates);

  const std::string& rule = failure.violation.rule;
  const std::string part_of_rule = rule.substr(0, rule.find('.'));
  if (!rule.empty() && part_of_rule != failure.part) {
    add_candidates(find_steps(stage, part_of_rule), "lesson " + part_of_rule, failure,
                   /*has_regressed=*/false, candidates);
  }
  std::ranges::stable_sort(candidates, {}, &Candidate::fit);
  std::ranges::stable_partition(candidates, &Candidate::is_of_breaking_step);

  LessonHints hints;
  for (const Candidate& candidate : candidates) {
    const std::string& origin = candidate.origin;
    const lab::StepHint& hint = candidate.hint;
    if (hints.best.empty()) {
      hints.best = {fmt::format("about {}.\n\n{}\n\n{}", failure.name, hint.topic, hint.nudge()),
                    fmt::format("the full advice, from {}.\n\n{}", origin, hint.advice())};
    } else {
      hints.others.push_back(
          fmt::format("another possibility, from {}.\n\n{}\n\n{}", origin, hint.topic, hint.text));
    }
  }
  return hints;
}

/// Lists the topics of the hints in the `earlier` steps, or returns an empty string if they have
/// none. A mistake often stays hidden until the tests of a later step bring it out.
std::string earlier_topics(std::span<const lab::Step> earlier) {
  std::string topics;
  for (std::size_t i = 0; i < earlier.size(); ++i) {
    for (const lab::StepHint& hint : earlier[i].hints) {
      if (!hint.keys) topics += fmt::format("- Step {}: {}\n", i + 1, hint.topic);
    }
  }
  if (topics.empty()) return "";

  return "the mistake could also be in code from an earlier step.\n\n"
         "The lesson has a folded hint on each of these:\n\n" +
         topics;
}

}  // namespace

LessonHints lesson_hints(const TestResult& failure, const fs::path& stage,
                         std::optional<lab::Regression> regression) {
  const std::vector<lab::Step> steps = find_steps(stage, failure.part);
  const auto has_test = [&](const lab::Step& each) {
    return std::ranges::contains(each.tests, failure.name);
  };
  const auto step = regression ? steps.begin() + regression->current_step - 1
                               : std::ranges::find_if(steps, has_test);
  if (step == steps.end()) return {};

  LessonHints hints =
      keyed_hints({steps.begin(), step + 1}, failure, regression.has_value(), stage);

  // A hint without keys is about every failure in its step.
  for (const lab::StepHint& hint : step->hints) {
    if (hint.keys) continue;
    hints.best.push_back(fmt::format("from step {} of the lesson, \"{}\".\n\n{}\n\n{}",
                                     step - steps.begin() + 1, step->title, hint.topic, hint.text));
  }

  const std::string earlier = earlier_topics({steps.begin(), step});
  if (failure.shows_mistake() && !earlier.empty()) hints.others.push_back(earlier);
  return hints;
}

bool is_general(const std::string& test) {
  return test.contains("Random") || test.contains("ModelCheck") || test.contains("EveryShort");
}

}  // namespace octet::hints
