#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <string>

#include "graders/harness/source/declarations.h"
#include "runtime/read_file.h"
#include "tools/maintainer/selftest/code_rules.h"
#include "tools/maintainer/selftest/imports.h"
#include "tools/maintainer/selftest/layers.h"
#include "tools/maintainer/selftest/shell_scripts.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/graded_tests.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Pinned because formatting differs between versions.
constexpr const char* clang_format = "clang-format-22";

/// Maps the relative path of each file to the source text.
using CodeFiles = std::map<std::string, std::string>;

CodeFiles read_code(const fs::path& root, std::initializer_list<std::string_view> extensions) {
  CodeFiles files;
  for (const fs::path& file : lab::tree_files(root, extensions)) {
    files[file.lexically_relative(root)] = read_file(file);
  }
  return files;
}

/// Checks that graders and demos define no classes in the namespaces that student code uses.
Check check_names(const CodeFiles& files) {
  std::set<std::string> shared;
  for (const auto& [name, code] : files) {
    if (name.find("/api/") != name.npos) shared.merge(opened_namespaces(code));
  }

  std::string problems;
  for (const auto& [name, code] : files) {
    if (!name.starts_with("graders/stage") && name.find("/apps/") == name.npos) continue;
    for (const std::string& type : classes_in(shared, code)) {
      problems += fmt::format("{}: {} could collide with a student's class\n", name, type);
    }
  }
  return {"no class name can collide with a student's", problems};
}

Check check_layers(const CodeFiles& files) {
  std::string problems;
  for (const auto& [file, imports] : imports_among(files, TypeImports::included)) {
    for (const std::string& imported : imports) {
      if (violates_layering(file, imported))
        problems += fmt::format("{} imports {}\n", file, imported);
    }
  }
  return {"every import respects tools/maintainer/selftest/layers.cc", problems};
}

Check check_cycles(const CodeFiles& files) {
  std::string problems;
  for (const std::vector<std::string>& cycle :
       cycles_in(imports_among(files, TypeImports::ignored))) {
    problems += fmt::format("{}\n", fmt::join(cycle, " -> "));
  }
  return {"no imports form a cycle", problems};
}

/// Checks that no expression draws two random numbers in an unspecified order, which would make a
/// seed's behavior depend on the compiler or processor.
Check check_draws(const CodeFiles& files) {
  std::string problems;
  for (const auto& [name, code] : files) {
    const auto has = [&all = code](const char* text) { return all.find(text) != all.npos; };
    if (!has("Random") && !has(".below(") && !has(".choose(")) continue;
    for (const std::string_view draws : unsequenced_draws(code)) {
      problems += fmt::format(
          "{}: these random numbers are drawn in an unspecified order; use one statement each: "
          "{}\n",
          name, draws);
    }
  }
  return {"random numbers are drawn in a defined order", problems};
}

/// Checks that every assertion in a graded test has a failure message. Unit tests of the helpers
/// are exempt, since students don't see their failures.
Check check_assertions(const CodeFiles& files) {
  std::string problems;
  for (const auto& [name, code] : files) {
    if (!name.starts_with("graders/stage") || name.find("/tests/") != std::string::npos) continue;
    for (const std::string_view assertion : assertions_without_sentence(code)) {
      const auto line = 1 + std::count(&code.front(), &assertion.front(), '\n');
      problems += fmt::format(
          "{}:{}: this assertion has no message; add << \"what must hold\" << cite(RULE)\n", name,
          line);
    }
  }
  return {"every graded assertion has a message", problems};
}

Check check_citations(const CodeFiles& files) {
  std::string problems;
  for (const auto& [name, code] : files) {
    if (!name.starts_with("graders/stage") && !name.starts_with("template/graders/")) continue;
    for (const std::string_view text : citations_in_text(code)) {
      problems += fmt::format("{}: cite the rule with cite() instead of text: {}\n", name, text);
    }
  }
  return {"graded tests cite rules as values", problems};
}

/// Returns true if `file` is where ./lab release expects to find `test` when hiding it.
bool is_home_of(const std::string& test, const fs::path& file, const lab::StageFolder& stage) {
  return file.string().ends_with("_test.cc") &&
         std::ranges::any_of(stage.parts, [&](const lab::Part& part) {
           return file.parent_path() == stage.grader() / part.folder &&
                  std::ranges::contains(part.suites, test.substr(0, test.find('.')));
         });
}

/// Since releases hide tests by omitting whole files, other code must not depend on a test file.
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

/// Runs a script that checks `claim`, provided that the tools which it needs are installed.
Check check_with(const lab::Command& script, const std::string& tools, const std::string& claim) {
  constexpr int tools_are_missing = 77;
  const lab::Captured ran = lab::capture(script);
  if (ran.status == tools_are_missing) return skipped(tools + " is missing");

  return {claim, ran.status == 0
                     ? ""
                     : fmt::format("it exited with status {}\n{}", ran.status, ran.output)};
}

Check check_shell_scripts(const fs::path& root) {
  if (!lab::is_installed("shellcheck")) return skipped("shellcheck is missing");

  lab::Command command = {"env", "-C", root, "shellcheck", "--norc", "--format=gcc"};
  lab::add_words(command, shell_scripts(root));
  return check_with(command, "shellcheck", "every shell script passes ShellCheck");
}

Check check_javascript(const fs::path& root) {
  return check_with({root / "tools/maintainer/check-javascript"}, "Biome or TypeScript",
                    "the JavaScript passes the formatter, the linter and the type checker");
}

Check check_python(const fs::path& root, const std::string& tool) {
  return check_with({root / "tools/maintainer/check-python", tool}, tool,
                    "the Python passes " + tool);
}

Check check_layout(const fs::path& root, const CodeFiles& files) {
  if (!lab::is_installed(clang_format)) return skipped(fmt::format("{} is missing", clang_format));

  lab::Command command = {"env", "-C", root, clang_format, "--dry-run", "-Werror"};
  command.append_range(files | std::views::keys);
  return check_with(command, clang_format, fmt::format("{} -i changes nothing", clang_format));
}

/// Runs the checks for which Debian has the tools.
Checks check_sources(const Request& request) {
  const fs::path& root = request.project.root();
  const CodeFiles files = read_code(root, {".cc", ".h"});
  CodeFiles with_pages = read_code(root, {".js", ".mjs", ".css", ".html"});
  with_pages.insert(files.begin(), files.end());

  return {check_names(files),
          check_layers(with_pages),
          check_cycles(with_pages),
          check_draws(files),
          check_assertions(files),
          check_citations(files),
          check_test_files(request.project),
          check_shell_scripts(root),
          check_python(root, "mypy"),
          check_layout(root, files)};
}

}  // namespace

Checks check_format(const Request& request) {
  Checks checks;
  if (request.has_name("sources")) checks = check_sources(request);
  if (request.has_name("ruff")) checks.push_back(check_python(request.project.root(), "ruff"));
  if (request.has_name("javascript")) checks.push_back(check_javascript(request.project.root()));
  return checks;
}

}  // namespace octet::selftest
