#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <map>
#include <optional>

#include "tools/maintainer/selftest/incremental/durations.h"
#include "tools/maintainer/selftest/incremental/schedule.h"
#include "tools/maintainer/selftest/incremental/shards.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/files/files.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

struct Options {
  std::vector<std::string> words;  // names of suites, tasks, stages and parts
  selftest::Settings settings;
  std::string shard;  // empty if the run is not divided
  unsigned minutes = 45;
  bool list = false;
  bool fresh = false;
  bool durations = false;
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

/// Installs up front whatever demos and documented commands would install by themselves, since they
/// can't reach a mirror from their network namespaces. Besides, an installation midway could
/// upgrade other packages, which would invalidate all passes cached so far.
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

  int passed = 0;
  int failed = 0;
  int skipped = 0;
  for (const selftest::Suite& suite : suites) {
    fmt::print("{}: {}\n", suite.name, suite.summary);
    for (const selftest::Check& check : run_suite(suite, request)) {
      if (check.is_skipped) {
        ++skipped;
        fmt::print("  skipped: {}\n", check.what);
      } else if (check.holds()) {
        ++passed;
      } else {
        ++failed;
        fmt::print("  FAILED  {}: {}\n", check.what, check.problem);
      }
    }
  }

  fmt::print("{} passed, {} failed, {} skipped\n", passed, failed, skipped);
  if (failed > 0 || passed + skipped == 0) return 1;
  return skipped > 0 ? selftest::skipped_status : 0;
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

void print_summary(const Project& project, const selftest::Outcomes& outcomes) {
  const auto& [cached, passed, failed, skipped, owed] = outcomes;
  write_file(project.root() / ".lab/owed.txt", fmt::format("{}\n", fmt::join(owed, "\n")));

  std::map<std::string, int> suites;
  for (const std::string& name : owed) ++suites[name.substr(0, name.find('.'))];
  if (!owed.empty())
    fmt::print("\nStill owed (.lab/owed.txt has the names); run this again to continue:\n");
  for (const auto& [suite, count] : suites) fmt::print("{:>6} {}\n", count, suite);

  for (const std::string& name : failed) fmt::print("FAILED {}\n", name);
  fmt::print("\n{} cached from earlier runs, {} owed\n", cached.size(), owed.size());
  fmt::print("{} passed, {} failed, {} skipped\n", cached.size() + passed.size(), failed.size(),
             skipped.size());
}

/// Narrows `tasks` down to those of a shard, if one is named.
std::vector<selftest::Task> in_shard(const Project& project, const std::string& name,
                                     const std::vector<selftest::Task>& tasks) {
  if (name.empty()) return tasks;

  const selftest::Shard shard = selftest::find_shard(project, name, tasks);
  fmt::print("shard {}: {} of {} tasks, about {:.0f} minutes on two cores from scratch\n", name,
             shard.tasks.size(), tasks.size(), shard.predicted_minutes());
  return shard.tasks;
}

int run_tasks(const selftest::Request& request, const Labels& suites, const Labels& subjects,
              const Options& options) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(options.minutes);
  const Project& project = request.project;
  if (suites != Labels{"quick"}) install_for_apps(request);

  const std::vector<selftest::Task> selected = select_tasks(project, suites, subjects);
  if (std::ranges::any_of(selected, &selftest::Task::has_fixed_ports))
    install_for_commands(project);

  std::set<std::filesystem::path> lists;
  for (const selftest::Task& task : selected) {
    for (const std::string& label : task.labels) lists.insert("test-" + label + ".txt");
  }
  // Installing packages can enable more tests, so we select the tasks again afterward.
  install_packages(project, {lists.begin(), lists.end()});
  // Every shard has installed the same packages, so they all divide up the same list.
  const auto tasks = in_shard(project, options.shard, select_tasks(project, suites, subjects));

  const auto outcomes = run_stale(project, tasks, selftest::PassCache::of_machine(project),
                                  {deadline, options.fresh});
  print_summary(project, outcomes);
  if (!outcomes.failed.empty()) return 1;
  return outcomes.owed.empty() ? 0 : exit_status::owed;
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
    } else if (suite != selftest::suites().end() && suite->run != nullptr) {
      named.push_back(*suite);
    } else if (word != "all") {
      suites.push_back(word);
    } else if (options.words.size() > 1) {
      throw UsageError(
          "\"all\" can't be combined with other names; to test all of stage 4, run ./lab test 4");
    }
  }

  if (named.empty() && options.settings != selftest::Settings()) {
    throw UsageError(
        "these options require a suite that supports them, as in: ./lab test grades 4 --seeds 20");
  }
  if (!options.shard.empty() && options.words != Labels{"all"}) {
    throw UsageError("--shard divides the complete run, as in: ./lab test all --shard stage4");
  }
  if (options.durations) {
    const auto tasks = select_tasks(project, suites, subjects);
    fmt::print("{}",
               durations_of(in_shard(project, options.shard, tasks),
                            selftest::PassCache::of_machine(project), project.root() / "build"));
    return 0;
  }

  install_packages(project, {"test.txt"});
  const int status = named.empty() ? 0 : run_suites(named, request);
  if (!named.empty() && suites.empty()) return status;
  const int tasks_status = run_tasks(request, suites, subjects, options);

  // A failed suite outranks whatever the tasks report, and their status outranks a skipped suite.
  return tasks_status == 0 || status == 1 ? status : tasks_status;
}

void define(CLI::App& app, Options& options) {
  app.add_option("SUITE", options.words);
  app.add_option("--shard", options.shard);
  app.add_flag("--list", options.list);
  app.add_flag("--fresh", options.fresh);
  app.add_flag("--durations", options.durations);
  selftest::Settings& settings = options.settings;
  app.add_option("--minutes", options.minutes)->check(CLI::Range(0, 100000));
  app.add_option("--seed", settings.first_seed);
  app.add_option("--seeds", settings.seeds);
  app.add_option("--only", settings.only);
  app.add_flag("--every-test", settings.every_test);
  app.add_flag("--whole-part", settings.whole_part);
  app.add_option("--json", settings.json);
  CLI::Option* const sealed = app.add_flag("--sealed", settings.sealed);
  app.add_option("--sanitizer", settings.sanitizer)
      ->check(CLI::IsMember({"address", "thread"}))
      ->excludes(sealed);
  app.add_flag("--show", settings.show);
  app.add_flag("--rewrite", settings.rewrite);
  app.add_flag("--general", settings.general)
      ->excludes("--every-test", "--whole-part", "--json", "--sealed", "--rewrite");
}

const Subcommand subcommand("test", define, test);

}  // namespace
}  // namespace octet::lab
