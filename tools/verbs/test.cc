#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "tools/project/turn.h"
#include "tools/testing/report.h"
#include "tools/testing/suite.h"
#include "tools/verbs/verb.h"

namespace octet::lab {
namespace {

struct Options {
  std::vector<std::string> words;  // names of suites, stages and parts
  std::uint64_t first_seed = 1;
  int seeds = 0;
  std::string only;
  std::string json;
  bool every_test = false;
  bool list = false;
};

/// Adds a stage ("5") or a part ("5e") to the request.
void select(const std::string& word, selftest::Request& request) {
  const std::string number = word.substr(0, word.find_first_not_of("0123456789"));
  const StageFolder stage = request.project.stage(number);
  if (word != number && std::ranges::count(stage.parts, word, &Part::id) == 0) {
    throw UsageError(fmt::format("stage {} has no part {}", number, word));
  }
  for (const Part& part : stage.parts) {
    if (part.id.starts_with(word)) request.parts.push_back(part.id);
  }
}

const selftest::Suite& find_suite(const std::string& name) {
  const auto suites = selftest::suites();
  const auto found = std::ranges::find(suites, name, &selftest::Suite::name);
  if (found != suites.end()) return *found;
  throw UsageError(fmt::format("there is no suite \"{}\"; ./lab test --list shows them", name));
}

const char* remark_on(selftest::Suite::Runs runs) {
  if (runs == selftest::Suite::Runs::always) return "";
  return runs == selftest::Suite::Runs::with_all ? "; with \"all\"" : "; on request";
}

int list_suites() {
  for (const selftest::Suite& suite : selftest::suites()) {
    fmt::print("{:<11} {}{}\n", suite.name, suite.summary, remark_on(suite.runs));
  }
  return 0;
}

/// Runs a suite. If it cannot run, that is one failed check.
selftest::Checks run_suite(const selftest::Suite& suite, const selftest::Request& request) {
  try {
    return suite.run(request);
  } catch (const Failure& failure) {
    return {{fmt::format("{} can be run", suite.name), failure.what()}};
  }
}

int test(const Project& project, const Options& options) {
  if (options.list) return list_suites();
  selftest::Request request{.project = project,
                            .stages = project.stages(),
                            .verbs = {},
                            .seeds = options.seeds,
                            .first_seed = options.first_seed,
                            .only = options.only,
                            .json = options.json,
                            .every_test = options.every_test};
  for (const Verb& verb : verbs()) request.verbs.emplace_back(verb.name);
  bool is_all = false;
  std::vector<selftest::Suite> chosen;
  for (const std::string& word : options.words) {
    if (word.find_first_of("0123456789") == 0) {
      select(word, request);
    } else if (word == "all") {
      is_all = true;
    } else {
      chosen.push_back(find_suite(word));
    }
  }
  if (is_all && !chosen.empty()) {
    throw UsageError("\"all\" stands for suites; name no others beside it");
  }
  if (chosen.empty()) {
    request.quick = true;
    using Runs = selftest::Suite::Runs;
    std::ranges::copy_if(selftest::suites(), std::back_inserter(chosen), [&](const auto& suite) {
      return suite.runs == Runs::always || (is_all && suite.runs == Runs::with_all);
    });
  }

  std::erase_if(request.stages, [&](const StageFolder& stage) {
    const auto is_selected = [&](const Part& part) { return request.has_part(part.id); };
    return std::ranges::none_of(stage.parts, is_selected) ||
           !std::filesystem::is_directory(stage.folder / name_of(Whose::reference));
  });

  const Turn turn(project, "test", "testing");  // suites write into the build folder
  selftest::Report report;
  for (const selftest::Suite& suite : chosen) {
    if (suite.needs_reference && request.stages.empty()) {
      fmt::print("{}: skipped, because this tree has no reference\n\n", suite.name);
      continue;
    }
    fmt::print("{}: {}\n", suite.name, suite.summary);
    std::fflush(stdout);
    const auto begin = std::chrono::steady_clock::now();
    const selftest::Checks checks = run_suite(suite, request);
    const std::chrono::duration<double> taken = std::chrono::steady_clock::now() - begin;
    report.add(suite.name, taken.count(), checks);
  }
  return report.finish();
}

}  // namespace

Action test_verb(CLI::App& app, const Project& project) {
  const auto options = std::make_shared<Options>();
  app.add_option("SUITE", options->words);
  app.add_flag("--list", options->list);
  app.add_option("--seed", options->first_seed);
  app.add_option("--seeds", options->seeds);
  app.add_option("--only", options->only);
  app.add_flag("--every-test", options->every_test);
  app.add_option("--json", options->json);
  return [options, project] { return test(project, *options); };
}

}  // namespace octet::lab
