#include "tools/maintainer/selftest/ctest.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <regex>
#include <set>
#include <thread>

#include "tools/shared/project/build.h"
#include "tools/shared/system/errors.h"
#include "tools/shared/system/subprocess.h"

namespace octet::selftest {
namespace {

struct ListedTest {
  std::string suite;    // the name up to its dot: "starter"
  std::string subject;  // the rest: "4a"
  std::set<std::string> labels = {};
  std::vector<std::string> targets = {};

  bool operator==(const ListedTest&) const = default;
};

/// Leaves out the fixtures, because one build for all tests keeps every core busy.
lab::Command ctest_command(const lab::Project& project, const Selection& selection) {
  lab::Command command = {
      "ctest", "--test-dir", lab::build_folder(project, "dev"), "--fixture-exclude-any", ".",
      "-L",    "."};
  const auto add = [&](const char* option, const Selection::Labels& labels) {
    if (labels.empty()) return;
    command.insert(command.end(), {option, fmt::format("^({})$", fmt::join(labels, "|"))});
  };
  add("-L", selection.suites);
  add("-L", selection.subjects);
  add("-LE", selection.excluded);
  return command;
}

ListedTest listed_test(const nlohmann::json& json) {
  const std::string name = json.at("name");
  const std::size_t dot = name.find('.');
  ListedTest test{name.substr(0, dot), dot == name.npos ? "" : name.substr(dot + 1)};
  for (const auto& property : json.at("properties")) {
    if (property.at("name") == "LABELS") property.at("value").get_to(test.labels);
    if (property.at("name") == "FIXTURES_REQUIRED") property.at("value").get_to(test.targets);
  }
  return test;
}

std::vector<ListedTest> list_tests(const lab::Project& project, const Selection& selection) {
  lab::Command command = ctest_command(project, selection);
  command.push_back("--show-only=json-v1");
  const std::string output = lab::capture(command).output;
  const auto json = nlohmann::json::parse(output, nullptr, /*allow_exceptions=*/false);
  if (json.is_discarded()) throw lab::Failure("ctest cannot list the tests: " + output);
  std::vector<ListedTest> tests;
  for (const auto& test : json.at("tests")) tests.push_back(listed_test(test));
  return tests;
}

}  // namespace

bool run_ctest(const lab::Project& project, const Selection& selection,
               std::vector<std::string> targets) {
  std::set<std::filesystem::path> lists;
  for (const ListedTest& test : list_tests(project, selection)) {
    for (const std::string& label : test.labels) lists.insert("test-" + label + ".txt");
  }
  lab::install_packages(project, {lists.begin(), lists.end()});
  lab::build(project,
             {.target = "build.ninja", .owner = "the tree"});  // it may have more tests now
  const std::vector<ListedTest> tests = list_tests(project, selection);
  for (const std::string& suite : selection.suites) {
    const auto is_of_suite = [&](const ListedTest& test) { return test.labels.contains(suite); };
    if (std::ranges::any_of(tests, is_of_suite)) continue;
    throw lab::UsageError(
        fmt::format("\"{}\" selects no test; ./lab test --list shows the suites", suite));
  }
  for (const ListedTest& test : tests) {
    std::ranges::copy(test.targets, std::back_inserter(targets));
  }
  const std::set<std::string> distinct(targets.begin(), targets.end());
  lab::build(
      project,
      {.target = "lab_staff", .files = {distinct.begin(), distinct.end()}, .owner = "the tree"});

  const unsigned jobs = std::thread::hardware_concurrency() + 1;  // many tests mostly wait
  lab::Command command = ctest_command(project, selection);
  command.insert(command.end(), {"--parallel", std::to_string(jobs), "--progress",
                                 "--output-on-failure", "--no-label-summary", "--no-tests=error"});
  return lab::run(command) == 0;
}

Selection::Labels slow_tests_left_out(const std::map<std::string, int>& changed_lines,
                                      unsigned share) {
  const auto lines_in = [&](const std::string& pattern) {
    const std::regex files(pattern);
    int sum = 0;
    for (const auto& [file, count] : changed_lines)
      sum += std::regex_search(file, files) ? count : 0;
    return sum;
  };
  constexpr unsigned stages = 8;
  constexpr std::pair<const char*, const char*> of_stages[] = {
      {"mutants", "^graders/stage{0}|^stage{0}[^/]*/(reference/.*/|lessons/.*[.](yaml|svg|js)$)"},
      {"asan", "^stage{0}[^/]*/(reference/.*/|api|my-tests)"},
      {"commands", "^stage{0}[^/]*/([^/]*$|lessons/.*[.]md$|apps)|^bench/stage{0}"},
      {"repeats", "^graders/stage{0}"}};
  Selection::Labels labels;
  for (const auto& [suite, pattern] : of_stages) {
    std::vector<std::pair<int, unsigned>> ranked;
    for (unsigned n = 1; n <= stages; ++n) {
      ranked.emplace_back(lines_in(fmt::format(fmt::runtime(pattern), n)), (n + share) % stages);
    }
    const auto best = std::ranges::max_element(ranked) - ranked.begin() + 1;
    for (unsigned n = 1; n <= stages; ++n) {
      if (n != best) labels.push_back(fmt::format("slow-{}{}", suite, n));
    }
    share += 2;  // so that no share has all suites of the largest stage
  }
  // These take minutes each. So one of them runs, chosen in the same way.
  constexpr std::pair<const char*, const char*> whole[] = {
      {"class", "^tools/(instructor/class|shared/(jail|project|submission))/"},
      {"release", "^(lab$|tools/(cmake|packages|instructor/release/gradescope|shared/stubs)/)"},
      {"program", "stage4-raft/(.*/)?(program|python)/"},
      {"students", "^(docs/|tools/(help|instructor/release)/)"}};
  std::vector<std::pair<int, unsigned>> ranked;
  for (const auto& [suite, pattern] : whole) ranked.emplace_back(lines_in(pattern), share++ % 4);
  const auto best = std::ranges::max_element(ranked) - ranked.begin();
  for (const auto& [suite, pattern] : whole) {
    if (suite != whole[best].first) labels.emplace_back(suite);
  }
  return labels;
}

void print_left_out(const lab::Project& project, const Selection& selection) {
  const std::vector<ListedTest> selected = list_tests(project, selection);
  std::map<std::string, std::set<std::string>> suites;
  for (ListedTest& test : list_tests(project, {})) {
    if (std::ranges::count(selected, test) > 0) continue;
    if (test.labels.erase("units") > 0) {
      test.labels.erase("reference");
      suites["units"].merge(test.labels);
    } else {
      suites[test.suite].insert(test.subject);
    }
  }
  fmt::print("\nLeft out:\n");
  for (const auto& [suite, subjects] : suites) {
    fmt::print("  {:<10} {}\n", suite, fmt::join(subjects, " "));
  }
}

}  // namespace octet::selftest
