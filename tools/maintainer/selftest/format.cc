#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>

#include "runtime/read_file.h"
#include "tools/maintainer/selftest/code_rules.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/project/graded_tests.h"
#include "tools/shared/source/declarations.h"
#include "tools/shared/system/files.h"
#include "tools/shared/system/subprocess.h"
#include "tools/shared/system/tree_files.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Other versions lay some lines out differently.
constexpr const char* clang_format = "clang-format-19";

bool is_api(const std::string& file) {
  return file.find("/api/") != std::string::npos;
}

bool is_grader_or_demo(const std::string& file) {
  return file.starts_with("graders/stage") || file.find("/apps/") != std::string::npos;
}

/// Graders and demos must not have classes in the namespaces in which students write.
Check check_names(const fs::path& root, const std::vector<fs::path>& files) {
  std::set<std::string> shared;
  for (const fs::path& file : files) {
    if (is_api(fs::relative(file, root))) shared.merge(opened_namespaces(read_file(file)));
  }
  std::string problems;
  for (const fs::path& file : files) {
    if (!is_grader_or_demo(fs::relative(file, root))) continue;
    for (const std::string& name : classes_in(shared, read_file(file))) {
      problems += fmt::format("{}: a student may have another {}\n", file.string(), name);
    }
  }
  return {"no class takes the name of a student's", problems};
}

Check check_includes(const fs::path& root, const std::vector<fs::path>& files) {
  constexpr std::string_view include = "#include \"";
  std::string problems;
  for (const fs::path& file : files) {
    const std::string name = fs::relative(file, root);
    for (const std::string& line : lab::lines_of(read_file(file))) {
      if (!line.starts_with(include) || !violates_layering(name, line.substr(include.size())))
        continue;
      problems += fmt::format("{}: {}\n", name, line);
    }
  }
  return {"every include respects the layers", problems};
}

/// Otherwise a seed would give another run with another compiler or processor.
Check check_draws(const std::vector<fs::path>& files) {
  std::string problems;
  for (const fs::path& file : files) {
    const std::string code = read_file(file);
    const auto has = [&](const char* text) { return code.find(text) != std::string::npos; };
    if (!has("Random") && !has(".below(") && !has(".choose(")) continue;
    for (const std::string_view draws : unsequenced_draws(code)) {
      problems += fmt::format("{}: give each draw its own statement: {}\n", file.string(), draws);
    }
  }
  return {"random numbers are drawn in a defined order", problems};
}

/// Students read the failures of graded tests. Only we read those of a helper's unit tests.
Check check_assertions(const fs::path& root, const std::vector<fs::path>& files) {
  std::string problems;
  for (const fs::path& file : files) {
    const std::string name = fs::relative(file, root);
    if (!name.starts_with("graders/stage") || name.find("/tests/") != std::string::npos) continue;
    const std::string code = read_file(file);
    for (const std::string_view assertion : assertions_without_sentence(code)) {
      const auto line = 1 + std::count(&code.front(), &assertion.front(), '\n');
      problems += fmt::format("{}:{}: add << \"what must hold (its rule)\"\n", name, line);
    }
  }
  return {"every graded assertion has a sentence", problems};
}

/// Whether a release looks for the test in this file when it hides the test's part.
bool is_home_of(const std::string& test, const fs::path& file, const lab::StageFolder& stage) {
  return file.string().ends_with("_test.cc") &&
         std::ranges::any_of(stage.parts, [&](const lab::Part& part) {
           return file.parent_path() == stage.grader() / part.folder &&
                  std::ranges::count(part.suites, test.substr(0, test.find('.'))) > 0;
         });
}

/// A release hides tests by leaving out their file, so nothing else may depend on that file.
Check check_test_files(const lab::Project& project) {
  std::string problems;
  for (const lab::StageFolder& stage : project.stages()) {
    for (const fs::path& file : lab::tree_files(stage.grader(), {".cc"})) {
      const std::string name = fs::relative(file, project.root());
      const std::string code = read_file(file);
      for (const std::string& test : lab::test_names(code)) {
        if (is_home_of(test, file, stage)) continue;
        problems += fmt::format("{}: move {} to a *_test.cc in its part's folder\n", name, test);
      }
      if (!name.ends_with("_test.cc")) continue;
      for (const std::string& exported : source::exported_names(code)) {
        if (exported == "GRADED_TEST") continue;
        problems +=
            fmt::format("{}: move {} to an unnamed namespace or a helper\n", name, exported);
      }
    }
  }
  return {"every test file can be hidden on its own", problems};
}

}  // namespace

Checks check_format(const Request& request) {
  const fs::path& root = request.project.root();
  const std::vector<fs::path> files = lab::tree_files(root, {".cc", ".h"});
  Checks checks = {check_names(root, files), check_includes(root, files), check_draws(files),
                   check_assertions(root, files), check_test_files(request.project)};
  if (!lab::is_installed(clang_format)) {
    checks.push_back(skipped(fmt::format("{} is missing", clang_format)));
    return checks;
  }
  lab::Command command = {clang_format, "--dry-run", "-Werror"};
  command.insert(command.end(), files.begin(), files.end());
  const std::string diagnostics = lab::capture(command).output;
  for (const fs::path& file : files) {
    const std::string name = fs::relative(file, root);
    const bool is_unformatted = diagnostics.find(file.string() + ":") != std::string::npos;
    checks.push_back({name + " is formatted",
                      is_unformatted ? fmt::format("run {} -i {}", clang_format, name) : ""});
  }
  return checks;
}

}  // namespace octet::selftest
