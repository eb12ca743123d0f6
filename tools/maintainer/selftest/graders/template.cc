#include <fmt/ranges.h>

#include "tools/maintainer/selftest/suite.h"
#include "tools/maintainer/selftest/texts/lessons.h"
#include "tools/shared/building/build.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/shared/project/graded_tests.h"

namespace octet::selftest {

/// Checks the part that ../template.cmake has made from the template.
Checks check_template(const Request& request) {
  lab::build(request.project, {.target = "runner0", .owner = "the template"});  // creates the stage
  const std::filesystem::path tree = lab::build_folder(request.project, "dev") / "template";
  const lab::Part part{.id = "0a", .folder = "new-part", .title = "", .suites = {"NewPart"}};
  const lab::StageFolder stage{
      .name = "trial", .folder = tree / "stage0-trial", .nodes = true, .parts = {part}};
  Request trial{{}, request.project, {stage}};

  Checks checks = check_grades(trial);
  std::ranges::move(check_mutants(trial), std::back_inserter(checks));

  trial.sealed = true;
  std::ranges::move(check_grades(trial), std::back_inserter(checks));

  const lab::Page lesson = lab::load_lesson(stage.folder / part.lesson());
  const auto problems = problems_of_lesson(lesson.text(), lab::tests_of(tree, stage));
  checks.push_back(
      {"the template's lesson is complete", fmt::to_string(fmt::join(problems, "\n"))});
  return checks;
}

}  // namespace octet::selftest
