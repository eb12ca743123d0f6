#include "graders/harness/results/full_report.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <span>

namespace octet::grading {
namespace {

constexpr std::size_t text_width = 100;
constexpr std::ptrdiff_t max_failure_lines = 60;  // the first failure can exceed this

/// How much of a failure is printed.
struct Detail {
  std::size_t expectations;
  std::size_t steps;
};
constexpr Detail of_single_test{.expectations = 16, .steps = 100};
constexpr Detail of_many_tests{.expectations = 2, .steps = 40};

std::string indented(std::string_view text, std::string_view by) {
  std::string result;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    result += fmt::format("{}{}\n", by, text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return result;
}

/// Appends the tests' names to the label in `line`, wrapping as needed.
std::string test_names(std::string line, std::span<const TestResult* const> tests) {
  std::string text;
  for (const TestResult* const test : tests) {
    const std::string name = " " + test->registered.name();
    if (line.size() + name.size() > text_width) {
      text += line + "\n";
      line = "     ";
    }
    line += name;
  }
  return tests.empty() ? "" : text + line + "\n";
}

/// Points to the violated rule, which can differ from the one in the test's claim.
std::string broken_rule(const Stage& stage, const std::string& rule, const Palette& palette) {
  if (rule.empty()) return {};
  std::string text = "broken rule: " + rule;
  const auto part = std::ranges::find(stage.parts, rule.substr(0, rule.find('.')), &Part::id);
  if (part != stage.parts.end()) {
    text += fmt::format(" in stage{}-{}/{}", stage.number, stage.name, part->page);
  }
  return fmt::format("    {}\n", palette.strong(text));
}

std::string messages_block(TestResult result, std::size_t max_expectations) {
  std::size_t count = 0;
  const std::size_t left_out = std::erase_if(result.outcome.messages, [&](const auto& each) {
    return !each.location.empty() && ++count > max_expectations;
  });
  const std::string more = left_out == 0 ? "" : "... and more expectations fail";
  return indented(failure_text(result) + more, "    ");
}

std::string counterexample_block(const TestResult& result, std::size_t max_step_lines) {
  const std::vector<std::string> lines = numbered_steps(result.outcome);
  if (lines.empty()) return {};

  std::string text = "    the counterexample:\n";
  const std::size_t skipped = lines.size() > max_step_lines ? lines.size() - max_step_lines : 0;
  if (skipped > 0) text += fmt::format("      ... {} earlier lines, see --json ...\n", skipped);
  for (std::size_t i = skipped; i < lines.size(); ++i) text += fmt::format("      {}\n", lines[i]);
  return text;
}

std::string failed_test(const Results& results, const TestResult& result, const Palette& palette) {
  std::string text = "\n" + palette.bad("FAILED " + result.registered.name());
  if (results.stage->is_graded) text += "  part " + result.registered.part->id;
  text += fmt::format("\n    {}\n", palette.strong(result.registered.test.claim.text));
  text += broken_rule(*results.stage, result.outcome.violation.rule(), palette);

  const Detail detail = results.tests.size() == 1 ? of_single_test : of_many_tests;
  text += messages_block(result, detail.expectations);
  if (!result.outcome.setup.empty()) text += "    setup: " + result.outcome.setup + "\n";
  text += counterexample_block(result, detail.steps);
  if (!result.outcome.printed.empty()) {
    text += "    it printed:\n";
    text += indented(last_lines(result.outcome.printed, printed_lines), "      ");
  }

  for (const auto& [purpose, command] : commands_for(results, result)) {
    text += fmt::format("    {}: {}\n", purpose, command);
  }
  return text;
}

/// Lists the failures that didn't fit, grouped by rule.
std::string other_causes(const Results& results, std::span<const Failures> causes) {
  if (causes.empty()) return {};
  std::string text =
      "\nFix that first. These tests fail in other ways, perhaps for the same mistake:\n";

  std::vector<std::string> rules;
  std::map<std::string, Failures> by_rule;
  for (const Failures& cause : causes) {
    const std::string rule = cause.front()->outcome.violation.rule();
    if (!rule.empty() && !by_rule.contains(rule)) rules.push_back(rule);
    std::ranges::copy(cause, std::back_inserter(by_rule[rule]));
  }

  for (const std::string& rule : rules) text += test_names("    rule " + rule + ":", by_rule[rule]);
  return text + test_names("   ", by_rule[""]) +
         fmt::format("    see one: {}\n", rerun_command(results, *causes.front().front()));
}

}  // namespace

std::string full_report(const Results& results, const Failures& cause, const Palette& palette) {
  return failed_test(results, *cause.front(), palette) +
         test_names("    similar failures:", std::span(cause).subspan(1));
}

std::string full_reports(const Results& results, const std::vector<Failures>& causes,
                         const Palette& palette) {
  std::span<const Failures> left = causes;
  std::string text;
  for (; !left.empty(); left = left.subspan(1)) {
    const std::string block = full_report(results, left.front(), palette);
    if (!text.empty() && std::ranges::count(text + block, '\n') > max_failure_lines) break;
    text += block;
  }
  return text + other_causes(results, left);
}

}  // namespace octet::grading
