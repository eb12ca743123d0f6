#include "tools/maintainer/selftest/incremental/tasks.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <regex>

#include "runtime/read_file.h"
#include "tools/maintainer/selftest/texts/shown_commands.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/tree_files.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Adds an input to the task. The name "whole-stage-4" expands to everything that ./lab can run for
/// stage 4, and "whole-lab" to everything it can run that belongs to no stage.
void add_read(Task& task, const std::string& name) {
  std::vector<std::string> patterns = {name};
  if (name == "whole-lab") {
    patterns = {"./lab",
                "lab_staff",
                "tools/*#product",
                "cmake/*#product",
                "runtime/*#product",
                "checker/*#product",
                "viewer/*#product",
                "graders/catalog/*#product",
                "graders/harness/*#product",
                "bench/[!s]*#product",
                "docs/histories/*",
                "docs/course.yaml"};
  } else if (name.starts_with("whole-stage-")) {
    patterns = {"grade_{}_reference",
                "grade_{}_starter",
                "grade_{}_reference.my",
                "judge{}",
                "worker{}",
                "octet_judge",
                "octet_worker",
                "demo_{}_%",
                "bench_{}%",
                "bench/stage{}/*#product",
                "stage{}-*/apps/*#product",
                "stage{}-*/api/*",
                "stage{}-*/lessons/*/cards/*",
                "stage{}-*/reference/plain/*",
                "stage{}-*.py",
                "stage{}-*.txt",
                "graders/stage{}-*#product"};
  }
  for (const std::string& pattern : patterns) {
    task.reads.push_back(fmt::format(fmt::runtime(pattern), name.back()));
  }
}

Task registered_task(const nlohmann::json& test) {
  nlohmann::json properties;
  for (const auto& each : test.at("properties")) {
    properties[each.at("name").get<std::string>()] = each.at("value");
  }
  Task task{.name = test.at("name"),
            .command = {"env", "-C", properties.at("WORKING_DIRECTORY"), "timeout", "--verbose",
                        "-k10", fmt::to_string(properties.value("TIMEOUT", 0))},
            .labels = properties.at("LABELS"),
            .builds = properties.value("FIXTURES_REQUIRED", lab::Command()),
            .is_serial = properties.value("RUN_SERIAL", false),
            .has_fixed_ports =
                std::ranges::contains(properties.value("RESOURCE_LOCK", lab::Command()), "ports")};

  task.cost = properties.value("COST", task.cost);
  for (const auto& word : test.at("command")) task.command.push_back(word);
  for (const std::string& entry : properties.value("ENVIRONMENT", lab::Command())) {
    add_read(task, entry.substr(entry.find('=') + 1));
  }
  return task;
}

/// Returns a task that runs a suite on one page or folder.
Task task_for_path(const lab::Project& project, const std::string& suite, const std::string& path) {
  Task task{.name = suite + "." + path,
            .command = {lab::build_folder(project, "dev") / "tools/lab_staff", "test", suite,
                        "--only", "./" + path},
            .labels = {suite}};
  if (const std::size_t at = path.find("stage"); at != path.npos)
    task.labels.insert(path.substr(at, 6));
  return task;
}

/// Returns the task that runs a page's commands. It depends on the tools, and on the stages and
/// lessons that the commands mention.
Task commands_task(const lab::Project& project, const PageCommands& page) {
  static const std::regex one_step(R"(\./lab grade ((\d)[a-z]) --step \d+)");
  static const std::regex stage(R"((?:\./lab (?!test)\S+ |stage|--through )([1-8]))");
  static const std::regex part(R"(\b\d[a-z]\b)");
  // A tree has only one open drill and one book, and a night has no result on a busy machine.
  static const std::regex runs_alone(R"(\./lab (drill|book)|--night)");

  Task task = task_for_path(project, "commands", page.name);
  task.has_fixed_ports = true;
  task.cost = 5;  // in seconds; a guess until the task has been timed
  task.reads = {page.name};
  add_read(task, "whole-lab");

  for (const auto& [line, text] : page.commands) {
    task.is_serial |= regex_search(text, runs_alone);
    for (std::sregex_iterator id(text.begin(), text.end(), part), end; id != end; ++id) {
      task.reads.push_back(id->format("*/lessons/$&-*"));
    }
    if (std::smatch found; regex_match(text, found, one_step)) {
      task.reads.push_back(found.format("grade_$2_reference.$1"));
      task.labels.insert(found[1]);
      continue;
    }

    task.cost += 5;
    // grade-class depends on stages 2 and 4, for which the sample class has submissions
    // (texts/samples.sh).
    const bool has_class = text.find("grade-class") != text.npos;
    const std::string named = page.name + ' ' + text + (has_class ? " stage2 stage4" : "");
    for (std::sregex_iterator n(named.begin(), named.end(), stage), end; n != end; ++n) {
      add_read(task, n->format("whole-stage-$1"));
    }
  }
  return task;
}

/// Returns one lint task per folder. We skip starters, the template and fuzzers, which are compiled
/// with other rules or not at all.
std::map<fs::path, Task> lint_tasks(const lab::Project& project) {
  static const std::regex not_linted("^template/|/starter/|/fuzz/");
  std::map<fs::path, Task> tasks;
  for (const fs::path& path : lab::tree_files(project.root(), {".cc"})) {
    const fs::path file = path.lexically_relative(project.root());
    if (regex_search(file.string(), not_linted)) continue;
    const fs::path folder = lint_folder_of(project.root(), file);
    Task& task = tasks.emplace(folder, task_for_path(project, "lint", folder)).first->second;
    task.is_background = true;
    // We add a second for each file to the default cost.
    task.cost += 1;
    task.reads.insert(task.reads.end(), {file, ".clang-tidy", "tools/maintainer/selftest/lint.cc"});
    for (fs::path above = folder; !above.empty(); above = above.parent_path()) {
      task.reads.push_back(above / "CMakeLists.*");
    }
  }
  return tasks;
}

/// Adds dependencies on other parts whose tests are mentioned in this part's mutant catalog.
void add_parts_of_catalog(Task& task, const lab::StageFolder& stage, const lab::Part& part) {
  const std::string catalog =
      try_read_file(stage.grader() / part.folder / "mutants.md").value_or("");
  for (const lab::Part& other : stage.parts) {
    for (const std::string& suite : other.suites) {
      if (catalog.find(suite + '.') == catalog.npos) continue;
      task.reads.push_back(fmt::format("grade_{}_reference.{}", stage.number, other.id));
    }
  }
}

}  // namespace

bool Task::matches(const std::string& word) const {
  return labels.contains(word) || fnmatch(word.c_str(), name.c_str(), 0) == 0;
}

fs::path lint_folder_of(const fs::path& root, const fs::path& file) {
  // A part's adapters are compiled with its reference.
  static const std::regex adapter(R"(([^/]*)/api/adapters/([^/.]*).*)");
  const std::string name = file;
  if (std::smatch found; regex_match(name, found, adapter)) {
    const fs::path reference = found.format("$1/reference/$2");
    if (exists(root / reference)) return reference;
  }

  // The CMakeLists.txt of a top-level folder, such as a stage, declares too much for one task.
  for (fs::path folder = file.parent_path(); folder.has_parent_path();
       folder = folder.parent_path()) {
    if (exists(root / folder / "CMakeLists.txt")) return folder;
  }
  return file.parent_path();
}

std::vector<Task> list_tasks(const lab::Project& project) {
  const lab::Captured listed = lab::capture(
      {"ctest", "--test-dir", lab::build_folder(project, "dev"), "--show-only=json-v1", "-C",
       "selftest", "--fixture-exclude-any", ".", "-L", ".", "-LE", "^(graded|manual)$"});
  const auto json = nlohmann::json::parse(listed.output, nullptr, /*allow_exceptions=*/false);
  if (json.is_discarded()) throw lab::Failure("ctest cannot list the tests: " + listed.output);

  std::vector<Task> tasks;
  for (const auto& test : json.at("tests")) tasks.push_back(registered_task(test));
  for (const auto& page : pages_with_commands(project.root()))
    tasks.push_back(commands_task(project, page));
  for (auto& [folder, task] : lint_tasks(project)) {
    task.command.insert(task.command.begin(),
                        {"env", "OCTET_NO_INSTALL=1"});  // packages are already installed
    tasks.push_back(task);
  }

  const std::vector<lab::StageFolder> stages = project.stages();
  for (Task& task : tasks) {
    task.reads.insert(task.reads.end(),
                      {"CMake*", "cmake/*", "tools/packages/build.txt", "tools/packages/test.txt"});
    for (const std::string& label : task.labels)
      task.reads.push_back("tools/packages/test-" + label + ".*");

    // Most scripts have no extension, so no pattern in READS could select them.
    if (task.name == "format") {
      for (const auto& file : lab::tree_files(project.root(), {""})) {
        task.reads.push_back("." / file.lexically_relative(project.root()));
      }
    }

    for (const lab::StageFolder& stage : stages) {
      for (const lab::Part& part : stage.parts) {
        if (task.name.ends_with("mutants." + part.id)) add_parts_of_catalog(task, stage, part);
      }
    }
  }
  return tasks;
}

}  // namespace octet::selftest
