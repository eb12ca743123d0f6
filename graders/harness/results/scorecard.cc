#include "graders/harness/results/scorecard.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "graders/harness/results/causes.h"
#include "graders/harness/results/failures.h"
#include "graders/harness/results/full_report.h"
#include "graders/harness/results/listing.h"
#include "graders/harness/results/short_report.h"
#include "graders/harness/results/ungraded.h"

namespace octet::grading {
namespace {

constexpr int bar_width = 20;

std::string bar(const Tally& tally) {
  const double share = tally.max > 0 ? tally.score.value() / tally.max.value() : 0;
  const int filled =
      tally.is_full() ? bar_width : std::min(bar_width - 1, static_cast<int>(bar_width * share));
  return std::string(filled, '#') + std::string(bar_width - filled, '.');
}

std::string title_of(const GradedCode& solution) {
  const std::string name = solution.name();
  if (solution.kind == GradedCode::Kind::program) return name + " " + solution.source;
  return solution.kind == GradedCode::Kind::starter ? name + solution.play_options() : name;
}

std::string heading(const Results& results) {
  const Stage& stage = *results.stage;
  return fmt::format("Stage {}: {}, {}", stage.number, stage.name, title_of(results.solution));
}

std::string parts_table(const Results& results, const Palette& palette) {
  if (results.solution.kind == GradedCode::Kind::drill) return {};  // drills have no points

  std::string text;
  std::size_t width = 0;
  std::size_t score_width = 3;
  for (const Part& part : results.stage->parts) {
    if (results.first_test(part) == nullptr) continue;
    width = std::max(width, part.title.size());
    score_width = std::max(score_width, fmt::formatted_size(" {}", results.tally(part).score));
  }

  for (const Part& part : results.stage->parts) {
    const Tally tally = results.tally(part);
    if (tally.tests == 0) continue;

    const auto has_no_result = [&](const TestResult& result) {
      return result.registered.part == &part && result.outcome.no_result;
    };
    if (std::ranges::any_of(results.tests, has_no_result)) {
      text += fmt::format("  {:3} {:{}}  no result\n", part.id, part.title, width);
      continue;
    }

    const PartState state = results.first_test(part)->state;
    const std::string drawn = state == PartState::compiled
                                  ? bar(tally)
                                  : fmt::format("{:{}}", to_string(state), bar_width);
    text += fmt::format("  {:3} {:{}}  {} {:>{}}/{}{}\n", part.id, part.title, width,
                        tally.is_full() ? palette.good(drawn) : drawn, tally.score.value(),
                        score_width, tally.max, part.challenge ? "  challenge" : "");
  }
  return text;
}

std::string challenges_hint(const Results& results, const Palette& palette) {
  std::string text;
  for (const Part& part : results.stage->parts) {
    const Tally tally = results.tally(part);
    if (!part.challenge || tally.is_full()) continue;
    if (results.first_test(part)->state == PartState::compiled)
      text += palette.faint("to see the failed challenge: " + grade_command(results, part)) + "\n";
  }
  return text.empty() || results.only_challenges() ? "" : "\n" + text;
}

/// Explains each part that earns less than the passing tests are worth.
std::string deductions(const Results& results, const Palette& palette) {
  std::string text;
  for (const Failures& tests : audit_findings(results)) {
    if (tests.size() < findings_that_cost_a_part || !results.stage->is_graded) continue;
    const std::string warning =
        fmt::format("Fix this first: {} tests fail the audit, so part {} earns no points.",
                    tests.size(), tests.front()->registered.part->id);
    text += palette.strong(warning) + "\n";
  }

  for (const Part& part : results.stage->parts) {
    if (const std::string why = why_capped(results, part); !why.empty()) text += why + "\n";
  }
  return text;
}

/// Summarizes the failures that are hidden because an earlier step also fails.
std::string later_steps(const Results& results, const Palette& palette) {
  const auto count = std::ranges::count_if(results.tests, [&](const TestResult& result) {
    return has_failed(results, result) && !is_reported(results, result);
  });
  if (count == 0) return {};
  const std::string tests =
      count_of(count, "test of a later step fails", "tests of later steps fail");
  return "\n" + palette.faint(tests + ", too. That can wait.") + "\n";
}

/// Suggests more seeds after full marks, since one seed can miss bugs that need a rare
/// interleaving.
std::string more_seeds(const Results& results) {
  const bool had_one_seed = std::ranges::all_of(
      results.tests, [](const TestResult& result) { return result.seeds_run <= 1; });
  const bool is_of_student = results.solution.kind == GradedCode::Kind::starter ||
                             results.solution.kind == GradedCode::Kind::program;
  if (!is_of_student || !results.has_full_marks() || !had_one_seed) return {};
  return "\nOther seeds may still find mistakes: add --seeds 20\n";
}

std::string hidden_points(const Stage& stage, const Palette& palette) {
  std::string text;
  for (const Part& part : stage.parts) {
    if (part.hidden_weight == 0) continue;
    text += palette.faint(fmt::format(
                "  part {}: your tests can earn {} of its {} points; hidden tests decide the rest",
                part.id, part.points_for(part.visible_weight()), part.points)) +
            "\n";
  }
  return text;
}

std::string total(const Results& results, const std::string& step_name, const Palette& palette) {
  if (!results.machine_fault().empty()) {
    return machine_faults(results, palette) +
           "\nno result: this machine could not judge every test; see ./lab doctor\n";
  }

  const Tally core = results.core();
  const Tally bonus = results.bonus();
  std::string text = results.only_challenges()
                         ? fmt::format("score: {}/{} bonus", bonus.score, bonus.max)
                         : fmt::format("score: {}/{}", core.score, core.max);
  if (!results.only_challenges() && bonus.score > 0)
    text += fmt::format(" + {} bonus", bonus.score);
  if (results.solution.kind == GradedCode::Kind::drill)
    text = fmt::format("passed: {}/{}", core.passed + bonus.passed, core.tests + bonus.tests);
  if (!step_name.empty()) {
    text = results.has_full_marks()
               ? step_name + " passed"
               : fmt::format("{}: {} of {} passed", step_name, core.passed + bonus.passed,
                             count_of(core.tests + bonus.tests, "test"));
  }
  if (!results.stage->is_graded)
    text = fmt::format("passed: {}/{}; your own tests give no points", core.passed, core.tests);

  return "\n" + deductions(results, palette) +
         (results.has_full_marks() ? palette.good(text) : palette.strong(text)) + "\n";
}

/// Formats the most urgent failure and the score to fit on one screen, so that only the table of
/// parts above them can scroll out of view.
std::string one_screen(const Results& results, const TestResult& failure, Screen screen,
                       const std::string& step_name, const Palette& palette) {
  constexpr std::size_t rows_after = 2;  // rows reserved for ./lab's advice and the shell prompt
  const auto others = std::ranges::count_if(results.tests, [&](const TestResult& result) {
    return &result != &failure && (has_failed(results, result) || result.has_finding());
  });

  std::string score =
      total(results, step_name, palette).substr(1);  // an event can use the blank row
  if (others > 0) {
    score.insert(score.size() - 1,
                 palette.faint("   " + count_of(others, "more test fails", "more tests fail")));
  }

  const std::string end = wrap_text(
      compile_errors(results, palette) + unfinished_tests(results) + score, screen.columns);
  screen.rows -= std::min<std::size_t>(screen.rows, std::ranges::count(end, '\n') + rows_after);
  return short_report(results, failure, screen, palette) + end;
}

/// For ./lab watch, which shows the verdict and any unwritten code by itself.
std::string bare_report(const Results& results, std::optional<Screen> screen) {
  const Palette palette(/*color=*/false);
  std::string text;
  if (const TestResult* const failure = first_failure(results)) {
    text = screen ? short_report(results, *failure, *screen, palette, WithCommands::no)
                  : full_report(results, {failure}, palette);
  }
  return text + earlier_stage_advice(results) + compile_errors(results, palette) +
         unfinished_tests(results) + machine_faults(results, palette);
}

}  // namespace

const TestResult* first_failure(const Results& results) {
  std::vector<Failures> groups = audit_findings(results);
  if (groups.empty()) groups = group_by_cause(reported_failures(results));
  return groups.empty() ? nullptr : groups.front().front();
}

std::string scorecard(const Results& results, const ScorecardStyle& style) {
  if (style.is_bare) return bare_report(results, style.screen);

  const Palette palette(style.color);
  std::string text = palette.strong(heading(results)) + "\n";
  if (style.step_name.empty()) {
    text += parts_table(results, palette) + hidden_points(*results.stage, palette);
  }

  if (const TestResult* const failure = first_failure(results); failure && style.screen) {
    const bool has_one_part =
        results.tests.front().registered.part == results.tests.back().registered.part;
    return (has_one_part ? "" : text + "\n") +
           one_screen(results, *failure, *style.screen, style.step_name, palette);
  }

  if (const TestResult* const first = first_if_untouched(results);
      first && results.stage->is_graded) {
    text += where_to_begin(results, *first) + earlier_stage_advice(results);
  } else {
    for (const Failures& tests : audit_findings(results))
      text += full_report(results, tests, palette);
    text += full_reports(results, group_by_cause(reported_failures(results)), palette);
    text += missing_locations(results, palette);
    text += later_steps(results, palette);
    text += earlier_stage_advice(results);
    text += compile_errors(results, palette);
    text += challenges_hint(results, palette);
    text += unfinished_tests(results);
    text += more_seeds(results);
    text += list_remarks(results);
  }

  text += total(results, style.step_name, palette);
  return style.screen ? wrap_text(text, style.screen->columns) : text;
}

}  // namespace octet::grading
