#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <optional>
#include <regex>

#include "tools/maintainer/selftest/ctest.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

struct Options {
  std::vector<std::string> words;  // names of suites, tasks, stages and parts
  selftest::Settings settings;
  bool list = false;
};

/// Adds a stage ("5") or a part ("5e") to the request, and returns its label.
std::string select(const std::string& word, selftest::Request& request) {
  const std::string number = word.substr(0, word.find_first_not_of("0123456789"));
  const StageFolder stage = request.project.stage(number);
  if (word != number && !std::ranges::contains(stage.parts, word, &Part::id)) {
    throw UsageError(fmt::format("stage {} has no part {}", number, word));
  }
  for (const Part& part : stage.parts) {
    if (part.id.starts_with(word)) request.parts.push_back(part.id);
  }
  return word == number ? "stage" + word : word;
}

/// Installs what the applications of the selected stages and their tests need.
void install_for_apps(const selftest::Request& request) {
  std::vector<std::filesystem::path> lists;
  for (const StageFolder& stage : request.stages) {
    if (!request.has_part(stage.compiled_parts().front().id)) continue;
    std::error_code is_missing;
    for (const auto& app : std::filesystem::directory_iterator(stage.folder / "apps", is_missing)) {
      lists.insert(lists.end(), {app.path() / "packages.txt", app.path() / "packages-test.txt"});
    }
  }
  install_packages(request.project, lists);
}

/// Installs up front whatever demos and documented commands would install by themselves, since no
/// task may install packages while others run.
void install_for_commands(const Project& project) {
  std::vector<std::filesystem::path> lists;
  for (const auto& list : std::filesystem::directory_iterator(project.root() / "tools/packages")) {
    const std::string name = list.path().filename();
    if (name.ends_with(".txt") && !name.starts_with("test")) lists.push_back(list);
  }
  for (const StageFolder& stage : project.stages()) {
    for (const std::filesystem::path& list : tree_files(stage.folder, {".txt"})) {
      if (list.filename().string().starts_with("packages")) lists.push_back(list);
    }
  }
  install_packages(project, lists);
}

int list_suites() {
  for (const selftest::Suite& suite : selftest::suites()) {
    fmt::print("{:<11} {}\n", suite.name, suite.summary);
  }
  return 0;
}

/// Runs a suite, converting lab::Failure into a single failed check.
selftest::Checks run_suite(const selftest::Suite& suite, const selftest::Request& request) try {
  install_packages(request.project, {fmt::format("test-{}.txt", suite.name)});
  if (suite.name == "commands" || suite.name == "lint") install_for_apps(request);
  std::optional<FileLock> lock;
  if (suite.is_exclusive)
    lock.emplace(request.project, fmt::format("test-{}", suite.name).c_str(), "testing");
  return suite.run(request);
} catch (const Failure& failure) {
  return {{fmt::format("{} can be run", suite.name), failure.what()}};
}

/// Runs suites in this process, either for interactive use or on behalf of a task.
int run_suites(const std::vector<selftest::Suite>& suites, selftest::Request request) {
  std::erase_if(request.stages, [&](const StageFolder& stage) {
    const auto is_selected = [&](const Part& part) { return request.has_part(part.id); };
    return std::ranges::none_of(stage.parts, is_selected);
  });

  selftest::Tally tally;
  for (const selftest::Suite& suite : suites) {
    fmt::print("{}: {}\n", suite.name, suite.summary);
    for (const selftest::Check& check : run_suite(suite, request)) {
      if (check.is_skipped) {
        ++tally.skipped;
        fmt::print("  skipped: {}\n", check.what);
      } else if (check.holds()) {
        tally.passed += check.tests;
      } else {
        ++tally.failed;
        fmt::print("  FAILED  {}: {}\n", check.what, check.problem);
      }
    }
  }

  fmt::print("{}\n", tally.text());
  if (tally.failed > 0 || tally == selftest::Tally()) return 1;
  return tally.skipped > 0 ? selftest::skipped_status : 0;
}

using Labels = std::vector<std::string>;

/// Returns the tasks that match one of `suites` and one of `subjects`, which are stages or parts.
/// An empty list matches every task.
std::vector<selftest::Task> select_tasks(const Project& project, const Labels& suites,
                                         const Labels& subjects) {
  build(project, {.target = "lab_staff", .owner = "the tree"});
  std::vector<selftest::Task> tasks = selftest::list_tasks(project);
  for (const Labels& wanted : {subjects, suites}) {
    std::erase_if(tasks, [&](const selftest::Task& task) {
      const auto matches = [&](const std::string& word) { return task.matches(word); };
      return !wanted.empty() && std::ranges::none_of(wanted, matches);
    });
  }

  for (const std::string& suite : suites) {
    if (std::ranges::any_of(tasks, [&](const auto& task) { return task.matches(suite); })) continue;
    throw UsageError(
        fmt::format("\"{}\" selects no test; ./lab test --list shows the suites", suite));
  }
  return tasks;
}

/// Installs the packages of the selected tasks, runs them and returns the exit status.
int run_selected(const selftest::Request& request, const Labels& suites, const Labels& subjects) {
  const Project& project = request.project;
  if (suites != Labels{"quick"} && suites != Labels{"gate"}) install_for_apps(request);

  std::set<std::filesystem::path> lists;
  for (const selftest::Task& task : select_tasks(project, suites, subjects)) {
    for (const std::string& label : task.labels) lists.insert("test-" + label + ".txt");
  }
  if (lists.contains("test-commands.txt") || lists.contains("test-demos.txt"))
    install_for_commands(project);
  install_packages(project, {lists.begin(), lists.end()});

  // Installing packages can enable more tasks, so we select them again.
  const selftest::Tally tally = run_tasks(project, select_tasks(project, suites, subjects));
  fmt::print("\n{}\n", tally.text());
  return tally.failed > 0 ? 1 : 0;
}

int test(const Project& project, const Options& options) {
  if (options.list) return list_suites();
  // Line buffering keeps our output in order with the progress messages on stderr.
  std::setvbuf(stdout, nullptr, _IOLBF, 0);
  selftest::Request request{options.settings, project, project.stages()};

  Labels suites;
  Labels subjects;
  std::vector<selftest::Suite> named;
  for (const std::string& word : options.words.empty() ? Labels{"quick"} : options.words) {
    const auto suite = std::ranges::find(selftest::suites(), word, &selftest::Suite::name);
    if (word.find_first_of("0123456789") == 0) {
      subjects.push_back(select(word, request));
    } else if (word == "common") {
      subjects.push_back(word);
    } else if (suite != selftest::suites().end() && suite->run != nullptr) {
      named.push_back(*suite);
    } else {
      suites.push_back(word);
    }
  }

  if (named.empty() && options.settings != selftest::Settings()) {
    throw UsageError(
        "these options require a suite that supports them, as in: ./lab test grades 4 --seeds 20");
  }

  install_packages(project, {"test.txt"});
  const int status = named.empty() ? 0 : run_suites(named, request);
  if (!named.empty() && suites.empty()) return status;
  const int tasks_status = run_selected(request, suites, subjects);

  // A failed suite outranks whatever the tasks report, and their status outranks a skipped suite.
  return tasks_status == 0 || status == 1 ? status : tasks_status;
}

std::string problem_of_pattern(const std::string& pattern) try {
  const std::regex parsed(pattern);
  return "";
} catch (const std::regex_error&) {
  return pattern + " is not a regular expression";
}

void define(CLI::App& app, Options& options) {
  app.add_option("SUITE", options.words);
  app.add_flag("--list", options.list);
  selftest::Settings& settings = options.settings;
  app.add_option("--seed", settings.first_seed);
  app.add_option("--seeds", settings.seeds);
  app.add_option("--only", settings.only)->check(problem_of_pattern);
  app.add_flag("--every-test", settings.every_test);
  app.add_flag("--whole-part", settings.whole_part);
  app.add_option("--json", settings.json);
  CLI::Option* const sealed = app.add_flag("--sealed", settings.sealed);
  app.add_option("--sanitizer", settings.sanitizer)
      ->check(CLI::IsMember({"address", "thread"}))
      ->excludes(sealed);
  app.add_flag("--gcc", settings.gcc)->excludes("--sealed", "--sanitizer");
  app.add_flag("--show", settings.show);
  app.add_flag("--rewrite", settings.rewrite);
  app.add_flag("--general", settings.general)
      ->excludes("--every-test", "--whole-part", "--json", "--sealed", "--rewrite");
}

const Subcommand subcommand("test", define, test);

}  // namespace
}  // namespace octet::lab
