#include "graders/harness/runner/grade.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <cstring>
#include <exception>
#include <functional>
#include <list>
#include <optional>
#include <stdexcept>
#include <system_error>

#include "graders/harness/net/network_namespace.h"
#include "graders/harness/net/sealing.h"
#include "graders/harness/registry.h"
#include "graders/harness/results/listing.h"
#include "graders/harness/results/results_file.h"
#include "graders/harness/results/scorecard.h"
#include "graders/harness/runner/command_line.h"
#include "graders/harness/runner/googletest.h"
#include "graders/harness/runner/runner.h"
#include "graders/harness/runner/shown_failure.h"
#include "runtime/support/exit_status.h"
#include "runtime/terminal/capabilities.h"

namespace octet::grading {
namespace {

/// The requested results files, which are created before the first test runs.
struct ResultsFiles {
  std::list<ResultsFile> json;
  std::optional<ResultsFile> junit;
  std::optional<ResultsFile> gradescope;

  explicit ResultsFiles(const GradeOptions& options) {
    for (const std::string& file : options.json) json.emplace_back(file);
    if (!options.junit.empty()) junit.emplace(options.junit);
    if (!options.gradescope.empty()) gradescope.emplace(options.gradescope);
  }

  void write(const Results& results, bool is_final) {
    for (ResultsFile& file : json) file.write(to_json(results), is_final);
    if (junit) junit->write(to_junit(results), is_final);
    if (gradescope) gradescope->write(to_gradescope(results), is_final);
  }

  void write_partial(const Results& results) {
    try {
      write(results, /*is_final=*/false);
    } catch (const std::system_error&) {
      return;  // keep grading; the final write will report a persistent error
    }
  }
};

bool is_selected(const RegisteredTest& registered, const GradeOptions& options) {
  const auto is_named = [&](const std::string& pattern) { return registered.matches(pattern); };
  return (options.parts.empty() || std::ranges::contains(options.parts, registered.part->id)) &&
         (options.tests.empty() || std::ranges::any_of(options.tests, is_named));
}

/// Returns the selected tests. Throws std::invalid_argument if a part or a pattern matches no test,
/// or if no test matches both.
std::vector<RegisteredTest> select(const Stage& stage, const std::vector<RegisteredTest>& tests,
                                   const GradeOptions& options) {
  for (const std::string& id : options.parts) {
    if (std::ranges::contains(stage.parts, id, &Part::id)) continue;
    throw std::invalid_argument(fmt::format("there is no part {}", id));
  }

  for (const std::string& pattern : options.tests) {
    const auto is_named = [&](const RegisteredTest& registered) {
      return registered.matches(pattern);
    };
    if (std::ranges::any_of(tests, is_named)) continue;
    throw std::invalid_argument(fmt::format("there is no test {}", pattern));
  }

  std::vector<RegisteredTest> selected;
  for (const RegisteredTest& registered : tests) {
    if (is_selected(registered, options)) selected.push_back(registered);
  }
  if (selected.empty()) throw std::invalid_argument("no test matches all of these options");
  return selected;
}

using Minutes = std::chrono::duration<double, std::ratio<60>>;
using SteadyClock = std::chrono::steady_clock;

std::vector<RegisteredTest> passing(const std::vector<TestResult>& results) {
  std::vector<RegisteredTest> tests;
  for (const TestResult& result : results) {
    if (result.passed()) tests.push_back(result.registered);
  }
  return tests;
}

/// Merges one soak round into the cumulative results, ignoring tests that didn't finish. `round`
/// must be a subsequence of `all`.
void add(std::vector<TestResult> round, std::vector<TestResult>& all) {
  auto before = all.begin();
  for (TestResult& result : round) {
    if (result.seeds_left > 0) continue;
    while (before->registered.name() != result.registered.name()) ++before;
    result.seeds_run += before->seeds_run;
    if (result.passed()) result.seed = before->seed;
    *before = std::move(result);
  }
}

/// Repeats the tests with new seeds until `options.soak_minutes` have elapsed, then finishes the
/// current round. Failed tests are dropped from later rounds, and we stop early if none remain.
std::optional<std::vector<TestResult>> soak_tests(const std::vector<RegisteredTest>& tests,
                                                  const GradeOptions& options,
                                                  const Listener& listener) {
  const auto begin = SteadyClock::now();
  GradeOptions round = options;
  auto all = run_tests(tests, round, listener);
  round.has_further_seeds = false;

  while (all && SteadyClock::now() < begin + Minutes(options.soak_minutes)) {
    const std::vector<RegisteredTest> open = passing(*all);
    if (open.empty()) break;
    round.seed += options.seeds;
    auto results = run_tests(open, round);
    if (!results) return std::nullopt;
    add(std::move(*results), *all);
    listener.on_progress(*all);
  }

  fmt::print(stderr, "soaked for {:.1f} minutes, with seeds {} to {}\n",
             Minutes(SteadyClock::now() - begin).count(), options.seed,
             round.seed + options.seeds - 1);
  return all;
}

/// Returns a failing result if the test's part wasn't compiled, or nullopt if the test can run.
std::optional<TestResult> result_without_run(const RegisteredTest& registered,
                                             const GradeOptions& options) {
  const auto failed = [&](PartState state, const std::string& why) {
    return TestResult{.registered = registered,
                      .seed = options.seed,
                      .outcome = {.messages = {why}},
                      .state = state};
  };

  const std::string& part = registered.part->id;
  if (options.broken.contains(part)) return failed(PartState::broken, options.broken.at(part));
  if (std::ranges::contains(options.not_begun, part)) {
    return failed(PartState::not_begun, fmt::format("part {} is not begun", part));
  }

  const std::string program = options.program_of(*registered.part);
  if (registered.test.body != nullptr || access(program.c_str(), X_OK) == 0) return std::nullopt;
  throw std::runtime_error(fmt::format("the program {} is not built", program));
}

int run(const Stage& stage, const std::vector<RegisteredTest>& selected,
        const GradeOptions& options) {
  std::vector<RegisteredTest> tests;
  std::vector<TestResult> not_run;
  for (const RegisteredTest& registered : selected) {
    const std::optional<TestResult> result = result_without_run(registered, options);
    if (result) {
      not_run.push_back(*result);
    } else {
      tests.push_back(registered);
    }
  }

  const auto all_results = [&](const std::vector<TestResult>& of_runs) {
    Results all{&stage, options.solution, {}, options.safety_cap};
    const auto part_of = [](const TestResult& result) { return result.registered.part; };
    std::ranges::merge(of_runs, not_run, std::back_inserter(all.tests), {}, part_of, part_of);
    return all;
  };

  ResultsFiles files(options);
  Listener listener{.on_progress = [&](const std::vector<TestResult>& so_far) {
    files.write_partial(all_results(so_far));
  }};

  // Nobody is waiting for the report of a run that is recorded for a class or a lesson.
  ShownFailure shown(stage, options);
  const bool is_watched = !options.keeps_schedule && !options.run_one.verdict_only;
  if (is_watched) listener.on_failing_step = std::bind_front(&ShownFailure::preview, &shown);

  const auto run_them = options.soak_minutes > 0 ? soak_tests : run_tests;
  const std::optional<std::vector<TestResult>> finished = run_them(tests, options, listener);
  if (!finished) {
    fmt::print(stderr, "interrupted; results files have the tests that had finished\n");
    return exit_status::interrupted;
  }

  Results results = all_results(*finished);
  if (is_watched && !results.is_cut_short()) shown.shrink(results);

  const ScorecardStyle style{.color = stdout_has_colors(),
                             .screen = options.full ? std::nullopt : stdout_screen(),
                             .step_name = options.step_name,
                             .is_bare = is_inside_watch()};
  if (options.run_one.shows_prints) fmt::print("{}", prints_text(results));
  fmt::print("{}", scorecard(results, style));
  std::fflush(stdout);
  files.write(results, /*is_final=*/true);

  if (!results.machine_fault().empty()) return exit_status::no_result;
  return results.has_full_marks() ? exit_status::success : exit_status::failure;
}

/// Erases our arguments, because on machines without process isolation a solution can read other
/// processes' command lines.
void hide_arguments(int argc, char** argv) {
  for (int i = 1; i < argc; ++i) std::memset(argv[i], 0, std::strlen(argv[i]));
}

/// Gives the test's servers a private network namespace. Failure is tolerated only if --or-weaker
/// allows an incomplete jail.
void isolate_network(const std::vector<std::string>& worker) {
  try {
    enter_network_namespace();
  } catch (const std::system_error&) {
    if (!std::ranges::contains(worker, "--or-weaker")) throw;
  }
}

int print_usage_error(const Stage& stage, const char* why, const char* where_to_look) {
  fmt::print(stderr, "grade: {} (see {} {})\n", why, stage.command(), where_to_look);
  return exit_status::invalid_input;
}

TestInvocation with_rule_kinds(TestInvocation invocation, const Stage& stage) {
  for (const RegisteredTest& test : assign_to_parts(stage, graded_tests())) {
    if (test.name() == invocation.test) invocation.rules = test.rule_kinds();
  }
  return invocation;
}

}  // namespace

int grade(Stage stage, int argc, char** argv) {
  const CommandLine line = read_command_line(stage, argc, argv);
  if (!line.options) return line.exit_status;
  const GradeOptions& options = *line.options;

  if (!options.run_one.worker.empty()) hide_arguments(argc, argv);
  if (!options.run_one.test.empty()) {
    if (sealing != nullptr) isolate_network(options.run_one.worker);
    run_in_this_process(with_rule_kinds(options.run_one, stage));
  }

  if (const std::string error = find_error(stage, graded_tests());
      !error.empty() && stage.is_graded) {
    fmt::print(stderr,
               "grade: the declaration of stage {} is wrong: {}\nYour own tests belong in "
               "my-tests/ (docs/learn/testing.md)\n",
               stage.number, error);
    return exit_status::invalid_input;
  }

  add_weights(stage, graded_tests());
  try {
    std::vector<RegisteredTest> tests =
        select(stage, assign_to_parts(stage, graded_tests()), options);
    sort_by_steps(tests, options.steps);

    if (options.list) {
      fmt::print("{}", listing(tests));
      return exit_status::success;
    }
    if (options.is_googletest) return run_as_googletest(stage, tests, options);
    return run(stage, tests, options);
  } catch (const std::invalid_argument& unknown) {
    return print_usage_error(stage, unknown.what(), "--list");
  } catch (const std::exception& problem) {
    if (!exit_status::is_machine_fault(problem)) {
      return print_usage_error(stage, problem.what(), "--help");
    }
    std::fprintf(stderr, "grade: no result: %s\n", exit_status::cause_of(problem));
    return exit_status::no_result;
  }
}

}  // namespace octet::grading
