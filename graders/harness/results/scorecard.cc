#include "graders/harness/results/scorecard.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>
#include <vector>

#include "graders/harness/results/causes.h"
#include "graders/harness/results/full_report.h"
#include "graders/harness/results/listing.h"
#include "graders/harness/results/short_report.h"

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

/// Whether the test failed in the ordinary way. Audit findings don't count, and failed challenges
/// count only if no core part was graded.
bool has_failed(const Results& results, const TestResult& result) {
  const bool has_ended = result.seeds_run > 0 || result.seeds_left == 0;
  return has_ended && !result.passed() && !result.outcome.no_result && !result.has_finding() &&
         !result.is_withdrawn && result.state == PartState::compiled &&
         (results.only_challenges() || !result.registered.part->challenge);
}

/// Whether a failure belongs to the part's first failing step and should be printed.
bool is_reported(const Results& results, const TestResult& result) {
  const auto is_earlier = [&](const TestResult& other) {
    return other.registered.part == result.registered.part &&
           other.registered.step < result.registered.step && has_failed(results, other);
  };
  return has_failed(results, result) && std::ranges::none_of(results.tests, is_earlier);
}

Failures failures(const Results& results) {
  Failures all;
  for (const TestResult& result : results.tests) {
    if (is_reported(results, result) && result.outcome.missing_code.empty()) all.push_back(&result);
  }
  return all;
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

/// Groups audit findings by part. We include findings from every lesson step, because they can
/// forfeit all of the part's points.
std::vector<Failures> audit_findings(const Results& results) {
  std::vector<Failures> findings;
  for (const Part& part : results.stage->parts) {
    Failures tests;
    for (const TestResult& result : results.tests) {
      if (result.registered.part == &part && result.has_finding()) tests.push_back(&result);
    }
    std::ranges::stable_partition(tests, [](const TestResult* result) {
      // Tests that failed only the audit come first.
      return result->outcome.violation.property == audited_property;
    });
    if (!tests.empty()) findings.push_back(tests);
  }
  return findings;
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

/// One line per place where code is missing, instead of one block per test that needs it.
std::string missing_locations(const Results& results, const Palette& palette) {
  std::vector<std::string> locations;
  std::map<std::string, Failures> tests;
  for (const TestResult& result : results.tests) {
    const std::string& location = result.outcome.missing_code;
    if (location.empty() || !is_reported(results, result)) continue;
    if (tests[location].empty()) locations.push_back(location);
    tests[location].push_back(&result);
  }

  std::string text;
  for (const std::string& location : locations) {
    const Failures& all = tests[location];
    std::string names = "for " + all.front()->registered.name();
    if (all.size() > 1) names += " and " + count_of(all.size() - 1, "other test");
    text += fmt::format("  {} {}\n", location, palette.faint(names));
  }
  return text.empty() ? text : "\nNot written yet:\n" + text;
}

/// Returns the earlier stage whose unwritten code the test reached, or 0.
int unfinished_stage(const Results& results, const TestResult& result) {
  const std::string& location = result.outcome.missing_code;
  for (int stage = 1; stage < results.stage->number; ++stage) {
    if (location.starts_with(fmt::format("stage{}-", stage))) return stage;
  }
  return 0;
}

/// How to proceed if a test needs a solution to an earlier stage that the student lacks.
std::string earlier_stage_advice(const Results& results) {
  for (const TestResult& result : results.tests) {
    const int stage = unfinished_stage(results, result);
    if (stage == 0) continue;

    Results on_ours{results.stage, results.solution, {}};
    on_ours.solution.on_reference = true;
    on_ours.solution.sanitizer.clear();  // unavailable with --on-reference
    return fmt::format(
        "\nThese tests also run your solution to stage {}, which is incomplete.\n"
        "Finish it first, or use ours if your course has released it:\n  {}\n",
        stage, grade_command(on_ours, *result.registered.part));
  }
  return {};
}

/// Lists each compile error along with the affected parts.
std::string compile_errors(const Results& results, const Palette& palette) {
  std::map<std::string, std::string> parts;
  for (const Part& part : results.stage->parts) {
    const TestResult* const first = results.first_test(part);
    if (first && first->state == PartState::broken) parts[failure_text(*first)] += " " + part.id;
  }
  std::string text;
  for (const auto& [error, ids] : parts) {
    text += fmt::format("\n{}\n    {}", palette.bad("NOT GRADED" + ids), error);
  }
  return text;
}

/// Lists each machine fault along with the number of affected tests.
std::string machine_faults(const Results& results, const Palette& palette) {
  std::map<std::string, std::size_t> tests;
  for (const TestResult& result : results.tests) {
    if (result.outcome.no_result) ++tests[failure_text(result)];
  }
  std::string text;
  for (const auto& [fault, count] : tests) {
    text += fmt::format("\n{} for {}\n    {}", palette.bad("NO RESULT"), count_of(count, "test"),
                        fault);
  }
  return text;
}

/// If every test that ran stopped at unwritten code, returns the first such test, provided that the
/// code belongs to this stage. Otherwise returns null.
const TestResult* first_if_untouched(const Results& results) {
  const TestResult* first = nullptr;
  for (const TestResult& result : results.tests) {
    if (result.state == PartState::not_begun) continue;
    if (result.outcome.missing_code.empty()) return nullptr;
    if (first == nullptr) first = &result;
  }
  return first != nullptr && unfinished_stage(results, *first) == 0 ? first : nullptr;
}

std::string where_to_begin(const Results& results, const TestResult& first) {
  const std::string lab = fmt::format("stage{}-{}/{}", results.stage->number, results.stage->name,
                                      first.registered.part->page);
  const std::string chapter = std::filesystem::path(lab).replace_filename("README.md");
  return fmt::format(
      "\n{}:\n"
      "  read  {}\n"
      "  edit  {}\n"
      "  then  {}\n",
      results.solution.is_begun
          ? "Every test stops at code that is not written yet, so continue here"
          : "Nothing is written yet, so this is where you begin",
      chapter == lab ? lab : chapter + "\n  and   " + lab, first.outcome.missing_code,
      rerun_command(results, first));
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

std::string unfinished_tests(const Results& results) {
  const std::size_t count = results.unfinished();
  if (count == 0) return {};
  if (std::cmp_equal(std::ranges::count_if(results.tests, &TestResult::is_postponed), count))
    return fmt::format("\n{} run until the endless loop is gone.\n",
                       count_of(count, "test won't", "tests won't"));

  // Tests start in this order, so the first unfinished one has run longest.
  const auto slow = std::ranges::find_if(results.tests, &TestResult::seeds_left);
  return fmt::format(
      "\nThe run reached its time limit. {} not finished; {} was still running.\n"
      "Allow more minutes with --time-limit, or grade a single part or test.\n{}",
      count_of(count, "test has", "tests have"), slow->registered.name(),
      results.solution.kind == GradedCode::Kind::program
          ? "\"Speed\" in stage4-raft/lessons/any-language.md says how to make a program faster.\n"
          : "");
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
  if (groups.empty()) groups = group_by_cause(failures(results));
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
    text += full_reports(results, group_by_cause(failures(results)), palette);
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
