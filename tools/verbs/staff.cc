#include "tools/project/build.h"
#include "tools/verbs/verb.h"

// The verbs of the staff. They need much code, so they are in a program of their own. Students do
// not wait until it is built.
namespace octet::lab {
namespace {

/// Builds the program of the staff, and becomes it with the same command line.
Action become_staff(const char* verb, CLI::App& options, const Project& project) {
  options.set_help_flag();
  options.allow_extras();
  return [verb, &options, project]() -> int {
    build(project,
          {.target = "lab_staff", .folder = "tools/", .whose = "the program of the staff"});
    Command command = {build_folder(project, "dev") / "tools/lab_staff", verb};
    for (const std::string& word : options.remaining()) command.push_back(word);
    become(command);
  };
}

}  // namespace

Action grade_class_verb(CLI::App& options, const Project& project) {
  return become_staff("grade-class", options, project);
}
Action release_verb(CLI::App& options, const Project& project) {
  return become_staff("release", options, project);
}
Action test_verb(CLI::App& options, const Project& project) {
  return become_staff("test", options, project);
}

}  // namespace octet::lab
