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

}  // namespace

std::vector<Step> steps_of(const StageFolder& stage, const Part& part) {
  return load_lesson(stage.folder / part.lesson()).steps();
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

std::optional<NextStep> next_step(const StageFolder& stage, const Grade& grade,
                                  const std::vector<Part>& parts) {
  const std::string options = grade.options.substr(0, grade.options.find(" --sanitizer "));
  for (const Part& part : parts) {
    const std::vector<Step> steps = steps_of(stage, part);
    const auto open = std::ranges::find_if_not(steps, [&](const Step& step) {
      return std::ranges::all_of(step.tests, [&](auto& name) { return grade.has_passed(name); });
    });
    if (open == steps.end()) continue;

    const auto number = open - steps.begin() + 1;
    const std::vector<std::string> pages = pages_to_read(stage, part, grade, number == 1);
    return NextStep{
        .headline = fmt::format("part {}, step {} of {}", part.id, number, steps.size()),
        .details = fmt::format("{}\n"
                               "  read  {}\n"
                               "  or    ./lab book {}, to read it in a browser\n"
                               "  then  ./lab grade {} --step {}{}",
                               open->title, fmt::join(pages, "\n  and   "), part.id, part.id,
                               number, options)};
  }
  return std::nullopt;
}

}  // namespace octet::lab
