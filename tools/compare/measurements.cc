#include "tools/compare/measurements.h"

#include <fstream>

#include "graders/harness/results/work_json.h"
#include "runtime/temporary_folder.h"
#include "tools/project/errors.h"
#include "tools/project/grades.h"
#include "tools/project/last_line.h"
#include "tools/project/subprocess.h"

namespace octet::compare {

namespace fs = std::filesystem;

namespace {

PassedTest passed_test(const lab::Grade& test) {
  PassedTest passed{.name = test.at("name"),
                    .part = test.at("part"),
                    .cost = {.work = test.at("work"), .cpu_seconds = test.at("cpu_seconds")}};
  // In an election without requests, servers write their votes. These are not for the requests of
  // other tests.
  sim::Work& work = passed.cost.work;
  if (work.requests == 0) work.disk_writes = 0;
  return passed;
}

/// Why the grader has run no test: its last line, without its name.
std::string error_message(const std::string& output) {
  const std::string line = lab::last_line(output);
  const std::string name = "grade: ";
  return line.starts_with(name) ? line.substr(name.size()) : line;
}

/// Takes /* and */ for the beginning and the end of a comment only where a line begins or ends with
/// them, as people write them.
std::size_t lines_in(const fs::path& file) {
  std::ifstream in(file);
  std::size_t count = 0;
  bool is_in_comment = false;
  for (std::string line; std::getline(in, line);) {
    line.erase(0, line.find_first_not_of(" \t\r"));
    line.erase(line.find_last_not_of(" \t\r") + 1);
    is_in_comment = is_in_comment || line.starts_with("/*");
    if (!line.empty() && !line.starts_with("//") && !is_in_comment) ++count;
    if (line.ends_with("*/")) is_in_comment = false;
  }
  return count;
}

}  // namespace

Measurements measure(const fs::path& program, const lab::StageFolder& stage, lab::SolutionKind kind,
                     const Selection& selection) {
  const TemporaryFolder folder;
  const fs::path results = folder.path() / "results.json";
  lab::Command command = {
      program,  "--solution", name_of(kind), "--seed", std::to_string(selection.seed),
      "--json", results};
  for (const std::string& part : selection.parts) command.insert(command.end(), {"--part", part});
  for (const std::string& test : selection.tests) command.insert(command.end(), {"--test", test});
  const lab::Captured ran = lab::capture(command);
  const auto grade = lab::read_grade(results);
  if (ran.status > 1 || !grade) throw lab::UsageError(error_message(ran.output));

  Measurements found;
  for (const lab::Grade& test : grade->at("tests")) {
    if (test.at("passed")) {
      found.tests.push_back(passed_test(test));
    } else {
      ++found.failed;
    }
  }
  for (const lab::Part& part : stage.parts) {
    found.lines[part.id] = lines_of_code(stage.folder / name_of(kind) / part.folder);
  }
  return found;
}

std::size_t lines_of_code(const fs::path& folder) {
  if (!fs::is_directory(folder)) return 0;  // the part changes files of others
  std::size_t count = 0;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder)) {
    const fs::path extension = entry.path().extension();
    if (extension == ".h" || extension == ".cc") count += lines_in(entry.path());
  }
  return count;
}

}  // namespace octet::compare
