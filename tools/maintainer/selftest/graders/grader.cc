#include "tools/maintainer/selftest/graders/grader.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Every test runs with this many seeds, which reveals the tests that are worth running with more.
constexpr std::uint64_t seeds_of_all_tests = 3;

/// Returns the tests whose fingerprints vary with the seed.
std::vector<std::string> randomized_tests(const std::vector<GradedSolution::Run>& runs) {
  std::map<std::string, std::set<std::string>> fingerprints;
  for (const GradedSolution::Run& run : runs) {
    for (const TestResult& test : run.tests) fingerprints[test.name].insert(test.fingerprint);
  }
  std::vector<std::string> randomized;
  for (const auto& [test, different] : fingerprints) {
    if (different.size() > 1) randomized.push_back(test);
  }
  return randomized;
}

std::vector<std::string> failing_tests(const GradedSolution::Run& run) {
  std::vector<std::string> failing;
  for (const TestResult& test : run.tests) {
    if (!test.passed) failing.push_back(test.name);
  }
  return failing;
}

bool has_failed(const GradedSolution& graded, const std::string& test) {
  return std::ranges::any_of(graded.runs, [&](const GradedSolution::Run& run) {
    return std::ranges::contains(failing_tests(run), test);
  });
}

/// The seeds and tests for one invocation of the grader.
struct Round {
  std::uint64_t first_seed = 1;
  std::uint64_t seeds = 1;
  std::vector<std::string> tests;  // empty: all
};

void run_round(const fs::path& program, const GraderOptions& options, const Round& round,
               GradedSolution& graded) {
  lab::Command command = {"env", fmt::format("OCTET_VARIANT={}", options.variant), program};
  command.insert(command.end(), {"--seed", std::to_string(round.first_seed), "--seeds",
                                 std::to_string(round.seeds), "--together", "--jobs",
                                 std::to_string(options.jobs)});
  if (graded.kind == GradedSolution::Kind::reference) command.push_back("--coverage");
  if (options.verdict_only) command.push_back("--verdict-only");
  if (!options.has_further_seeds) command.push_back("--no-further-seeds");
  command.insert(command.end(), options.arguments.begin(), options.arguments.end());
  lab::add_each(command, "--test", round.tests);

  try {
    const lab::Grade grade = lab::run_grader(command).grade();
    graded.runs.push_back({round.first_seed, grade.tests, grade.parts});
  } catch (const std::runtime_error& problem) {
    graded.error = fmt::format("has no result: {}", problem.what());
  }
}

/// Runs the grader once for each seed of the round.
void run_each_seed(const fs::path& program, const GraderOptions& options, const Round& round,
                   GradedSolution& graded) {
  for (std::uint64_t i = 0; i < round.seeds && graded.error.empty(); ++i) {
    run_round(program, options,
              {.first_seed = round.first_seed + i, .seeds = 1, .tests = round.tests}, graded);
  }
}

/// Runs all seeds in one process, then reruns any failed tests one seed at a time to identify the
/// failing seed.
void run_together(const fs::path& program, const GraderOptions& options, Round round,
                  GradedSolution& graded) {
  run_round(program, options, round, graded);
  if (!graded.error.empty() || failing_tests(graded.runs.back()).empty()) return;

  const GradedSolution::Run together = graded.runs.back();
  graded.runs.pop_back();
  round.tests = failing_tests(together);
  run_each_seed(program, options, round, graded);

  const auto flaky = std::ranges::find_if(together.tests, [&](const TestResult& test) {
    return !test.passed && !has_failed(graded, test.name);
  });
  if (!graded.error.empty() || flaky == together.tests.end()) return;
  graded.error = fmt::format("fails {} with all seeds in one process, but with no seed alone:\n{}",
                             flaky->name, flaky->output);
}

}  // namespace

void run_grader(const fs::path& program, const GraderOptions& options, GradedSolution& graded) {
  const auto begin = std::chrono::steady_clock::now();

  const auto seeds = static_cast<std::uint64_t>(options.seeds);
  const std::uint64_t alone = options.randomized ? std::min(seeds, seeds_of_all_tests) : seeds;
  run_each_seed(program, options, {options.first_seed, alone, options.tests}, graded);

  if (alone < seeds && graded.error.empty()) {
    const Round rest{options.first_seed + alone, seeds - alone, randomized_tests(graded.runs)};
    if (!rest.tests.empty()) run_together(program, options, rest, graded);
  }

  graded.seconds += std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

}  // namespace octet::selftest
