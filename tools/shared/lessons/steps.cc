#include "tools/shared/lessons/steps.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "tools/shared/console/errors.h"
#include "tools/shared/lessons/lesson.h"

namespace octet::lab {
namespace {

/// Returns the paths of the pages that a student needs for a step. Only the first step of a part
/// calls for the chapter, and only an ungraded stage for its overview.
std::vector<std::string> pages_to_read(const StageFolder& stage, const Part& part,
                                       const Grade& grade, bool is_first_step) {
  const std::filesystem::path folder = stage.folder.filename();
  const std::string chapter = folder / part.page();
  const std::string lab =
      folder / part.lesson() / page_with_section(stage.folder / part.lesson(), "Build it");

  std::vector<std::string> pages;
  if (grade.tests.empty()) pages.push_back(folder / "README.md");
  if (is_first_step && chapter != lab) pages.push_back(chapter);
  pages.push_back(lab);
  return pages;
}

/// Returns a line about the part's first regression, or "" if it has none.
std::string regression_note(const std::vector<Step>& steps, const Grade& grade) {
  for (const Step& step : steps) {
    for (const std::string& name : step.tests) {
      const TestResult* const test = grade.find(name);
      if (test == nullptr) continue;
      if (const std::optional<Regression> regression = find_regression(steps, grade, *test)) {
        return fmt::format("  fix   {} of step {}, which passed before\n", name,
                           regression->step_of_test);
      }
    }
  }
  return "";
}

}  // namespace

std::vector<Step> steps_of(const StageFolder& stage, const Part& part) {
  return load_steps(stage.folder / part.lesson());
}

std::vector<std::string> tests_through(const StageFolder& stage, const Part& part, int last) {
  const std::vector<Step> steps = steps_of(stage, part);
  if (last < 1 || last > std::ssize(steps)) {
    throw UsageError(fmt::format("part {} has steps 1 to {}", part.id, steps.size()));
  }

  std::vector<std::string> tests;
  for (int i = 0; i < last; ++i) std::ranges::copy(steps[i].tests, std::back_inserter(tests));
  if (tests.empty()) throw UsageError("your course hides these tests; go on with the next step");
  return tests;
}

std::optional<int> current_step(const std::vector<Step>& steps, const Grade& grade,
                                const std::string& part) {
  const auto recorded = grade.working_steps.find(part);
  const int last = static_cast<int>(steps.size());  // an update can remove steps
  const int working = recorded == grade.working_steps.end() ? 0 : std::min(recorded->second, last);

  std::optional<int> unfinished;
  for (int number = 1; number <= last; ++number) {
    for (const std::string& name : steps[number - 1].tests) {
      if (grade.has_passed(name)) continue;

      const TestResult* const test = grade.find(name);
      const bool has_regressed = test != nullptr && test->passed_before && number < working;
      if (!has_regressed) return number;
      unfinished = working;
    }
    if (unfinished == number) break;
  }
  return unfinished;
}

void record_history(const StageFolder& stage, const Grade& previous, std::optional<int> step,
                    Grade& grade) {
  // With another seed or other options, a failure needn't have anything to do with an edit.
  for (TestResult& test : grade.tests) {
    const TestResult* const before = previous.find(test.name);
    if (test.earlier || test.passed || before == nullptr) continue;
    const bool is_same_run = before->seed == test.seed && previous.options == grade.options;
    test.passed_before = is_same_run && (before->passed || before->passed_before);
  }

  grade.working_steps = previous.working_steps;
  for (const Part& part : stage.parts) {
    const auto has_just_run = [&](const TestResult& test) {
      return test.part == part.id && !test.earlier;
    };
    if (std::ranges::none_of(grade.tests, has_just_run)) continue;

    const std::optional<int> working =
        step ? step : current_step(steps_of(stage, part), previous, part.id);
    grade.working_steps.erase(part.id);
    if (working) grade.working_steps[part.id] = *working;
  }
}

std::optional<Regression> find_regression(const std::vector<Step>& steps, const Grade& grade,
                                          const TestResult& test) {
  const bool has_failed =
      !test.passed && test.part_state == PartState::compiled && !test.is_withdrawn;
  if (!has_failed || !test.passed_before) return std::nullopt;

  const int current = current_step(steps, grade, test.part).value_or(0);
  for (int number = 1; number < current; ++number) {
    if (std::ranges::contains(steps[number - 1].tests, test.name))
      return Regression{number, current};
  }
  return std::nullopt;
}

std::optional<NextStep> next_step(const StageFolder& stage, const Grade& grade,
                                  const std::vector<Part>& parts) {
  const std::string options = grade.options.substr(0, grade.options.find(" --sanitizer "));
  for (const Part& part : parts) {
    const std::vector<Step> steps = steps_of(stage, part);
    const std::optional<int> number = current_step(steps, grade, part.id);
    if (!number) continue;

    const std::vector<std::string> pages = pages_to_read(stage, part, grade, number == 1);
    return NextStep{
        .part = part.id,
        .headline = fmt::format("part {}, step {} of {}", part.id, *number, steps.size()),
        .details = fmt::format("{}\n"
                               "{}"
                               "  read  {}\n"
                               "  or    ./lab book {}, to read it in a browser\n"
                               "  then  ./lab grade {} --step {}{}",
                               steps[*number - 1].title, regression_note(steps, grade),
                               fmt::join(pages, "\n  and   "), part.id, part.id, *number, options)};
  }
  return std::nullopt;
}

}  // namespace octet::lab
