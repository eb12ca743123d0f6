#include "tools/project/build.h"
#include "tools/project/errors.h"
#include "tools/project/subprocess.h"
#include "tools/testing/browser/browser.h"
#include "tools/testing/suite.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Builds a program that uses pages as a person would, and runs it with these arguments. Each line
/// that it prints is a check.
Checks visit(const Request& request, const std::string& target, const fs::path& folder,
             const lab::Command& arguments) {
  lab::build(request.project, {.target = target, .folder = "", .whose = "the tree"});
  lab::Command command = {lab::build_folder(request.project, "dev") / folder / target};
  command.insert(command.end(), arguments.begin(), arguments.end());
  Checks checks;
  std::string output;
  const auto read = [&](std::string_view line) {
    const std::size_t colon = line.find(": ");
    if (line.starts_with("PASS ")) {
      checks.push_back({std::string(line.substr(5)), ""});
    } else if (line.starts_with("FAIL ") && colon != line.npos) {
      checks.push_back(
          {std::string(line.substr(5, colon - 5)), std::string(line.substr(colon + 2))});
    } else {
      output += std::string(line) + "\n";
    }
  };
  if (lab::run_lines(command, read) > 1) throw lab::Failure(output);
  return checks;
}

}  // namespace

Checks check_service(const Request& request) {
  Checks checks = visit(request, "visit_service", "stage8-capstone/tests",
                        {lab::build_folder(request.project, "dev") / "tools/lab", find_browser(),
                         request.project.stage("8").folder / "tests/dashboard.js"});
  const Checks sharded = visit(request, "shards_trial", "stage8-capstone/tests", {});
  checks.insert(checks.end(), sharded.begin(), sharded.end());
  return checks;
}

Checks check_editor(const Request& request) {
  return visit(request, "visit_editor", "stage7-crdt-bft/tests",
               {find_browser(), request.project.stage("7").folder / "tests/editor.js"});
}

}  // namespace octet::selftest
