#include "tools/maintainer/selftest/ctest.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <nlohmann/json.hpp>
#include <regex>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::selftest {
namespace {

/// Returns a command that leaves the building to us, since one run of Ninja keeps more cores busy
/// than a fixture for each target.
lab::Command ctest(const lab::Project& project, const lab::Command& options) {
  lab::Command command = {"ctest", "--test-dir", lab::build_folder(project, "dev")};
  lab::add_words(command, {"--build-config", "selftest", "--fixture-exclude-any", "."});
  lab::add_words(command, options);
  return command;
}

Task task_of(const nlohmann::json& test) {
  Task task{.name = test.at("name")};
  for (const auto& property : test.at("properties")) {
    if (property.at("name") == "LABELS") property.at("value").get_to(task.labels);
    if (property.at("name") == "FIXTURES_REQUIRED") property.at("value").get_to(task.builds);
  }
  return task;
}

}  // namespace

bool Task::matches(const std::string& word) const {
  return labels.contains(word) || fnmatch(word.c_str(), name.c_str(), 0) == 0;
}

std::vector<Task> list_tasks(const lab::Project& project) {
  const lab::Captured listed =
      lab::capture(ctest(project, {"--show-only=json-v1", "--label-regex", "^(all|soak)$"}));
  const auto json = nlohmann::json::parse(listed.output, nullptr, /*allow_exceptions=*/false);
  if (json.is_discarded()) throw lab::Failure("ctest cannot list the tests: " + listed.output);

  std::vector<Task> tasks;
  for (const auto& test : json.at("tests")) tasks.push_back(task_of(test));
  return tasks;
}

std::string Tally::text() const {
  return fmt::format("{} passed, {} failed, {} skipped", passed, failed, skipped);
}

Tally count_tests(const std::string& junit) {
  static const std::regex count(
      R"((?:^|>)(?:\[  PASSED  \] )?(\d+) (?:tests?\.|passed, 0 failed))");
  Tally tally;
  bool has_passed = false;
  int tests = 0;

  for (const std::string& line : lab::lines_of(junit)) {
    if (line.contains("<testcase ")) {
      has_passed = line.contains("status=\"run\"");
      tests = 1;
    } else if (line.contains("<skipped message=\"SKIP_RETURN_CODE")) {
      ++tally.skipped;
      tests = 0;
    } else if (line.contains("</testcase>")) {
      (has_passed ? tally.passed : tally.failed) += tests;
    } else if (std::smatch found; has_passed && regex_search(line, found, count)) {
      tests = std::stoi(found[1]);
    }
  }
  return tally;
}

Tally run_tasks(const lab::Project& project, const std::vector<Task>& tasks) {
  std::string names;
  std::set<std::string> targets = {"lab_staff"};
  for (const Task& task : tasks) {
    names += task.name + '\n';
    targets.insert_range(task.builds);
  }
  lab::build(project, {.files = {targets.begin(), targets.end()},
                       .owner = "the tree",
                       .title = "the tests",
                       .keeps_going = true});

  const TemporaryFolder folder;
  const std::string selection = folder.path() / "tasks.txt";
  const std::string report = folder.path() / "report.xml";
  lab::write_file(selection, names);

  const int jobs = 2 * lab::build_jobs();  // many tests mostly wait
  lab::Command options = {"--tests-from-file", selection, "--parallel", std::to_string(jobs)};
  lab::add_words(options, {"--output-on-failure", "--no-label-summary"});
  lab::add_words(options, {"--output-junit", report, "--test-output-truncation", "head"});
  const int status = lab::run(ctest(project, options));

  const Tally tally = count_tests(try_read_file(report).value_or(""));
  if (status != 0 && tally.failed == 0) throw lab::NoResult("CTest has stopped before the end");
  return tally;
}

}  // namespace octet::selftest
