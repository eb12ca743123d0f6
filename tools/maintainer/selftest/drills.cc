#include <fmt/ranges.h>

#include "runtime/contains.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/files/files.h"
#include "tools/student/drill/working_folder.h"

namespace octet::selftest {
namespace {

/// Returns a planted line that clang-format would change, or "" if the bug blends in.
std::string misformatted_line(const lab::Project& project, const variants::Sources& correct,
                              const variants::Sources& buggy) {
  const TemporaryFolder folder;
  std::filesystem::copy(project.root() / ".clang-format", folder.path());
  for (const auto& [name, text] : buggy) {
    if (text == correct.at(name)) continue;
    lab::write_with_folders(folder.path() / name, text);
    const std::vector<std::string> inconspicuous = lab::lines_of(
        correct.at(name) + lab::capture({"clang-format-19", folder.path() / name}).output);
    for (const std::string& line : lab::lines_of(text)) {
      if (!contains(inconspicuous, line)) return line;
    }
  }
  return "";
}

void check_drills_of(const lab::Project& project, const lab::StageFolder& stage,
                     const lab::Part& part, Checks& checks) {
  auto [drills, all] = drill::read_pool(stage, part);
  std::ranges::copy(drill::read_pool(stage, part, drill::exam_file).drills,
                    std::back_inserter(drills));
  if (drills.empty()) return;

  for (const drill::Drill& each : drills) all.push_back(each.bug);
  const auto grader =
      drill::build_variants(project, stage, drill::sources_with_all(stage, part, all), part.id);

  lab::Command tests;
  for (const std::string& suite : part.suites) tests.push_back(suite + ".*");
  const auto failed = drill::grade_variant(grader, 0, tests).failed_tests();
  checks.push_back(
      {"a repaired drill of " + part.id + " passes", fmt::to_string(fmt::join(failed, ", "))});

  for (const drill::Drill& each : drills) {
    const auto test = drill::grade_variant(grader, each.bug.number(), {each.test}).tests.at(0);
    std::string problem =
        test.violation.rule == each.rule
            ? ""
            : "the failure cites a different rule than the drill's report: " + test.first_message();
    if (test.passed) problem = "the buggy code unexpectedly passes " + each.test;
    if (std::ranges::count(all, each.bug.number(), &variants::Variant::number) > 1)
      problem = "the bug is listed twice";
    checks.push_back({each.bug.name + " fails as its report says", problem});
    checks.push_back({each.bug.name + " is formatted like the code around it",
                      misformatted_line(project, drill::sources_with(stage, part),
                                        drill::sources_with(stage, part, each.bug))});
  }
}

}  // namespace

Checks check_drills(const Request& request) {
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    for (const lab::Part& part : stage.parts) {
      if (request.has_part(part.id)) check_drills_of(request.project, stage, part, checks);
    }
  }
  return checks;
}

}  // namespace octet::selftest
