#include "tools/testing/graders/grader.h"

#include <fmt/format.h>

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "tools/project/grades.h"
#include "tools/project/last_line.h"
#include "tools/project/subprocess.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t seeds_of_all_tests = 3;

std::vector<TestScore> scores(const lab::Grade& grade) {
  std::vector<TestScore> tests;
  for (const auto& test : grade.at("tests")) {
    tests.push_back({test.at("name"), test.at("part"), test.at("score"), test.at("max_score"),
                     test.at("output"), test.value("challenge", false),
                     test.value("fingerprint", ""), test.at("seconds")});
  }
  return tests;
}

/// The tests that have not done the same with each seed.
std::vector<std::string> randomised_tests(const std::vector<Graded::Run>& runs) {
  std::map<std::string, std::set<std::string>> fingerprints;
  for (const Graded::Run& run : runs) {
    for (const TestScore& test : run.tests) fingerprints[test.name].insert(test.fingerprint);
  }
  std::vector<std::string> randomised;
  for (const auto& [test, different] : fingerprints) {
    if (different.size() > 1) randomised.push_back(test);
  }
  return randomised;
}

std::vector<std::string> failing_tests(const Graded::Run& run) {
  std::vector<std::string> failing;
  for (const TestScore& test : run.tests) {
    if (!test.full()) failing.push_back(test.name);
  }
  return failing;
}

/// One run of the grader, with some seeds.
struct Round {
  std::uint64_t first_seed = 1;
  std::uint64_t seeds = 1;
  std::vector<std::string> tests;  // empty: all
};

/// Runs the grader, and adds its results to `graded`, or the reason why there are none.
void run_round(const fs::path& program, const GraderOptions& options, const Round& round,
               Graded& graded) {
  const fs::path results =
      fmt::format("{}-{}-{}.json", program.string(), graded.part, options.variant);
  fs::remove(results);
  lab::Command command = {"env",
                          fmt::format("OCTET_VARIANT={}", options.variant),
                          program,
                          "--seed",
                          std::to_string(round.first_seed),
                          "--seeds",
                          std::to_string(round.seeds),
                          "--together",
                          "--jobs",
                          std::to_string(options.jobs),
                          "--json",
                          results};
  if (options.draft) command.push_back("--draft");
  if (options.verdict_only) command.push_back("--verdict-only");
  command.insert(command.end(), options.arguments.begin(), options.arguments.end());
  for (const std::string& test : round.tests) command.insert(command.end(), {"--test", test});
  const lab::Captured ran = lab::capture(command);
  if (const std::optional<lab::Grade> grade = lab::read_grade(results)) {
    graded.runs.push_back({round.first_seed, scores(*grade)});
  } else {
    graded.broken = fmt::format("its grader ended with status {} and without results: {}",
                                ran.status, lab::last_line(ran.output));
  }
  fs::remove(results);
}

}  // namespace

void run_grader(const fs::path& program, const GraderOptions& options, Graded& graded) {
  const auto begin = std::chrono::steady_clock::now();
  Round round{.first_seed = options.first_seed, .tests = options.tests};
  const std::uint64_t end = options.first_seed + static_cast<std::uint64_t>(options.seeds);
  bool is_thorough = options.randomised;
  while (round.first_seed < end && graded.broken.empty()) {
    if (is_thorough && graded.runs.size() == seeds_of_all_tests) {
      is_thorough = false;
      round.tests = randomised_tests(graded.runs);
      if (round.tests.empty()) break;
      round.seeds = end - round.first_seed;
    }
    run_round(program, options, round, graded);
    const bool were_together = std::exchange(round.seeds, 1) > 1;
    if (!were_together) {
      ++round.first_seed;
      continue;
    }
    round.tests = failing_tests(graded.runs.back());
    if (round.tests.empty()) break;
    graded.runs.pop_back();  // one seed after the other shows which one fails
  }
  graded.seconds += std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

}  // namespace octet::selftest
