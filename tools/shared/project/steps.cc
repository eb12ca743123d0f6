#include "tools/shared/project/steps.h"

#include <fmt/format.h>

#include <algorithm>

#include "tools/shared/system/errors.h"

namespace octet::lab {

std::vector<Step> steps_of(const StageFolder& stage, const Part& part) {
  return Page::load(stage.folder / part.page()).steps();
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

    const std::string folder = stage.folder.filename();
    const std::string introduction = grade.tests.empty() ? folder + "/README.md\n  and   " : "";
    const auto number = open - steps.begin() + 1;
    return NextStep{
        .headline = fmt::format("part {}, step {} of {}", part.id, number, steps.size()),
        .details = fmt::format(
            "{}\n"
            "  read  {}{}/{}\n"
            "  or    ./lab book {}, to read it in a browser with the hints folded\n"
            "  then  ./lab grade {} --step {}{}",
            open->title, introduction, folder, part.page(), part.id, part.id, number, options)};
  }
  return std::nullopt;
}

}  // namespace octet::lab
