#include "graders/harness/runner/googletest.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>

#include "graders/harness/results/full_report.h"
#include "graders/harness/results/scorecard.h"
#include "graders/harness/runner/runner.h"
#include "runtime/read_file.h"

namespace octet::grading {
namespace {

bool is_debugger_attached() {
  const std::string status = try_read_file("/proc/self/status").value_or("");
  return status.find("TracerPid:") != status.npos && status.find("TracerPid:\t0") == status.npos;
}

/// Filters out all graded tests except `tests`. A part's program can pick up other parts' tests by
/// linking their helpers, but it lacks the solution code that those tests need.
void exclude_all_but(const std::vector<RegisteredTest>& tests) {
  std::string& filter = testing::GTEST_FLAG(filter);
  for (const GradedTest& test : graded_tests()) {
    const std::string name = test.suite + "." + test.name;
    if (test.body == nullptr || std::ranges::contains(tests, name, &RegisteredTest::name)) continue;
    filter += (filter.find('-') == filter.npos ? "-" : ":") + name;
  }
}

/// Returns the failure report, or an empty string if the test passes.
std::string run_supervised(const Stage& stage, const RegisteredTest& test,
                           const GradeOptions& options) {
  const auto finished = run_tests({test}, options);
  if (!finished) std::exit(128 + SIGINT);
  const Results results{&stage, options.solution, *finished};
  if (options.run_one.shows_prints) fmt::print("{}", prints_text(results));

  if (!results.machine_fault().empty()) return "no result: " + results.machine_fault();
  const TestResult& result = results.tests.front();
  return result.passed() ? "" : full_report(results, {&result}, Palette{/*color=*/false});
}

}  // namespace

bool is_googletest_command(int argc, char** argv) {
  return argc == 1 || std::any_of(argv + 1, argv + argc, [](std::string_view argument) {
           return argument.starts_with("--gtest_") || argument == "--help";
         });
}

int run_as_googletest(const Stage& stage, const std::vector<RegisteredTest>& tests,
                      GradeOptions options) {
  exclude_all_but(tests);
  if (is_debugger_attached()) {
    become_test_process(options.run_one);
    return RUN_ALL_TESTS();
  }

  // A test fails in another process, so stopping this one would only cut the report short.
  testing::GTEST_FLAG(break_on_failure) = false;
  testing::GTEST_FLAG(throw_on_failure) = false;

  options.shows_progress = false;
  detail::run_elsewhere = [stage = &stage, tests, options](void (*body)()) {
    const auto has_body = [&](const RegisteredTest& each) { return each.test.body == body; };
    return run_supervised(*stage, *std::ranges::find_if(tests, has_body), options);
  };
  return RUN_ALL_TESTS();
}

}  // namespace octet::grading
