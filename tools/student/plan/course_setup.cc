// lab_course_setup FILE STAGE: prints what ./lab grade --submission takes from a course file, as
// JSON. It is a program of its own so that students don't have to build the file's reader.

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "tools/shared/console/errors.h"
#include "tools/student/plan/accepted.h"

namespace octet::plan {
namespace {

nlohmann::json setup_of(const std::string& file, const std::string& stage) {
  const lab::Project project = lab::find_project();
  const Course course = read_course(file, project.stages());

  TestNames hidden = revealed_tests(project, course, now());
  for (const Assignment& assignment : course.assignments) {
    if (std::to_string(assignment.stage.number) == stage && !assignment.check_closed(now()))
      hidden.merge(split_tests(course, assignment.stage).hidden);
  }

  return {{"safety_cap", course.safety_cap},
          {"hidden", hidden},
          {"parts", selected_tests({project.stage(stage)}, {"*"})}};
}

}  // namespace
}  // namespace octet::plan

int main(int argc, char** argv) try {
  if (argc != 3) return octet::exit_status::invalid_input;
  fmt::print("{}\n", octet::plan::setup_of(argv[1], argv[2]).dump());
  return 0;
} catch (const std::exception& error) {
  fmt::print(stderr, "{}", error.what());
  return octet::exit_status::failure;
}
