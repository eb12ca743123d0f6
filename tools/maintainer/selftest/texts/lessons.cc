#include "tools/maintainer/selftest/texts/lessons.h"

#include <fmt/format.h>

#include <algorithm>
#include <regex>
#include <span>

#include "tools/shared/files/files.h"
#include "tools/shared/lessons/page.h"

namespace octet::selftest {
namespace {

constexpr std::size_t min_steps = 3;
constexpr std::size_t max_steps = 8;
constexpr std::size_t max_hints = 2;         // in one step, unless they have keys
constexpr std::size_t max_nudge_size = 320;  // four lines of a terminal

/// Strips indentation so that excerpts match regardless of nesting depth.
std::string unindented(const std::string& text) {
  std::string lines = "\n";
  for (const std::string& line : lab::lines_of(text)) {
    lines += line.substr(std::min(line.find_first_not_of(' '), line.size())) + '\n';
  }
  return lines;
}

/// Checks a hint in a lesson that uses keys. `steps` starts with the hint's own step.
void check_keys(const lab::StepHint& hint, std::span<const lab::Step> steps, const lab::Page& page,
                std::vector<std::string>& problems) {
  const auto complain = [&](const std::string& problem) {
    problems.push_back(fmt::format("the hint \"{}\" {}", hint.topic, problem));
  };
  if (!hint.keys) {
    complain("doesn't say which failures it is for, although other hints do");
    return;
  }

  if (hint.advice().empty()) complain("needs a nudge, and then a paragraph with the full advice");
  if (hint.nudge().size() > max_nudge_size) {
    complain(fmt::format("has a nudge of more than {} characters", max_nudge_size));
  }

  for (const std::string& test : hint.keys->tests) {
    const auto lists_it = [&](const lab::Step& step) {
      return std::ranges::contains(step.tests, test);
    };
    if (std::ranges::none_of(steps, lists_it)) {
      complain(fmt::format("is for {}, which is no test of its step or a later one", test));
    }
  }

  // The rules of other parts are on other pages, so we can check only those of this part.
  for (const std::string& rule : hint.keys->rules) {
    const std::string first_rule = rule.substr(0, rule.find('.')) + ".1";
    if (!page.rule(first_rule).empty() && page.rule(rule).empty()) {
      complain(fmt::format("is for rule {}, which doesn't exist", rule));
    }
  }
}

/// Checks that each test has a hint that applies no matter which rule it reports.
void check_nudges(const std::vector<lab::Step>& steps, std::vector<std::string>& problems) {
  std::set<std::string> covered;
  for (const lab::Step& step : steps) {
    for (const lab::StepHint& hint : step.hints) {
      if (!hint.keys || hint.keys->unwritten || !hint.keys->rules.empty()) continue;
      covered.insert(hint.keys->tests.begin(), hint.keys->tests.end());
      if (hint.keys->whole_step) covered.insert(step.tests.begin(), step.tests.end());
    }

    for (const std::string& test : step.tests) {
      if (!covered.contains(test)) problems.push_back(test + " needs a hint without a rule");
    }
  }
}

/// Checks that ./lab hint can read and choose every hint in the lesson's steps.
void check_hints(const lab::Page& page, std::vector<std::string>& problems) {
  const std::vector<lab::Step> steps = page.steps();
  const bool uses_keys = page.text().find("<!-- for ") != std::string::npos;
  if (uses_keys) check_nudges(steps, problems);

  std::size_t readable = 0;
  for (auto step = steps.begin(); step != steps.end(); ++step) {
    readable += step->hints.size();
    if (uses_keys) {
      for (const auto& hint : step->hints) check_keys(hint, {step, steps.end()}, page, problems);
    } else if (step->hints.size() > max_hints) {
      problems.push_back(fmt::format("\"{}\" has more than {} hints", step->title, max_hints));
    }
  }

  if (readable < page.find_all("(<b>Hint)").size()) {
    problems.emplace_back(
        "a hint does not have the format that docs/maintain/lessons.md describes");
  }
}

void check_sections(const lab::Page& page, std::vector<std::string>& problems) {
  for (const char* heading : {"The problem", "Costs and limits", "Check your understanding",
                              "Reading", "Build it", "Specification", "Your decisions"}) {
    if (page.section(heading).text().empty()) {
      problems.push_back(fmt::format("it lacks the section \"{}\"", heading));
    }
  }

  if (page.find_all("(<summary><b>Predict:</b>)").empty()) {
    problems.emplace_back("it needs a prediction");
  }
  if (page.section("Check your understanding").find_all("(<details>)").empty()) {
    problems.emplace_back("its questions need folded answers");
  }
}

/// Checks that the steps are numbered in order, and that the headings of hints repeat theirs.
void check_headings(const lab::Page& page, std::vector<std::string>& problems) {
  std::vector<std::string> expected;
  for (const lab::Step& step : page.steps()) {
    expected.push_back(fmt::format("Step {}: {}", expected.size() + 1, step.title));
  }

  static const std::regex step(R"(Step \d+: .*)");
  for (const std::string& heading : page.headings()) {
    if (!std::regex_match(heading, step) || std::ranges::contains(expected, heading)) continue;
    problems.push_back(fmt::format("\"{}\" is not the number and title of a step", heading));
  }
}

/// Checks that each tolerance belongs to a rule, since ./lab hint would never print it otherwise.
void check_tolerances(const lab::Page& page, std::vector<std::string>& problems) {
  static const std::regex tolerance(R"((\d[a-z]\.\d+):.*)");
  for (const std::string& title : page.item_titles()) {
    std::smatch rule;
    if (!std::regex_match(title, rule, tolerance) || !page.rule(rule[1]).empty()) continue;
    problems.push_back(rule.str(1) + " has a tolerance, but no definition");
  }
}

}  // namespace

std::vector<std::string> problems_of_lesson(const std::string& text, std::set<std::string> tests) {
  const lab::Page page(text);
  std::vector<std::string> problems;
  check_sections(page, problems);
  check_headings(page, problems);
  check_tolerances(page, problems);

  const std::vector<lab::Step> steps = page.steps();
  if (steps.size() < min_steps || steps.size() > max_steps) {
    problems.push_back(fmt::format("it needs {} to {} steps", min_steps, max_steps));
  }
  for (const lab::Step& step : steps) {
    for (const std::string& test : step.tests) {
      if (tests.erase(test) == 0)
        problems.push_back(test + " is listed twice or belongs to another part");
    }
  }

  for (const std::string& test : tests) problems.push_back("no step names " + test);
  check_hints(page, problems);
  return problems;
}

std::vector<std::string> problems_of_excerpts(const std::string& walkthrough,
                                              const std::vector<std::string>& sources) {
  std::string code;
  for (const std::string& source : sources) code += unindented(source);

  std::vector<std::string> problems;
  static const std::regex omission(R"(\n// \.\.\.\n*(?=\n))");
  for (const std::string& block : lab::Page(walkthrough).code_blocks("cpp")) {
    const std::string text = unindented(block);
    for (std::sregex_token_iterator at(text.begin(), text.end(), omission, -1), end; at != end;
         ++at) {
      const std::string piece = at->str().ends_with('\n') ? at->str() : at->str() + '\n';
      if (code.find(piece) == code.npos) problems.push_back("our solution does not have:" + piece);
    }
  }
  return problems;
}

}  // namespace octet::selftest
