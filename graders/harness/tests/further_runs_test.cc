#include "graders/harness/runner/further_runs.h"

#include <gtest/gtest.h>

#include "graders/harness/tests/evil_run.h"

namespace octet::grading {
namespace {

std::map<std::string, nlohmann::json> grade_seeded(std::vector<std::string> arguments) {
  const TemporaryFolder folder;
  arguments.insert(arguments.end(), {"--json", folder.file("json")});
  EvilRun(arguments, SEEDED_GRADER).wait();
  return tests_in(folder.file("json"));
}

TEST(FurtherRuns, TheLowestFailingSeedDecidesWithAnyNumberOfJobs) {
  for (const char* const jobs : {"1", "8"}) {
    const auto tests = grade_seeded({"--part", "9a", "--jobs", jobs});
    EXPECT_EQ(tests.at("Seeds.NeverFails")["passed"], true);
    EXPECT_EQ(tests.at("Seeds.FailsWithFurtherSeeds")["passed"], false);
    EXPECT_EQ(tests.at("Seeds.FailsWithFurtherSeeds")["seed"], 2001);
  }
}

TEST(FurtherRuns, AHarmlessFailureHidesNoViolationWithinTheBudget) {
  const auto tests = grade_seeded({"--part", "9a"});
  EXPECT_EQ(tests.at("Seeds.IsLateAndThenWrong")["triggers_cap"], true);
  EXPECT_EQ(tests.at("Seeds.IsLateAndThenWrong")["seed"], 3001);
  EXPECT_EQ(tests.at("Seeds.GivesUp")["triggers_cap"], false);
}

TEST(FurtherRuns, ATestEarnsNothingUntilItsFurtherSeedsHavePassed) {
  const auto tests = grade_seeded({"--test", "Endless.AFurtherSeedSpins", "--time-limit", "0.02"});
  EXPECT_EQ(tests.at("Endless.AFurtherSeedSpins")["passed"], false);
  EXPECT_EQ(tests.at("Endless.AFurtherSeedSpins")["seeds_run"], 0);
}

TEST(FurtherRuns, TheFirstFailureIsReportedWhileTheyRun) {
  const EvilRun run({"--part", "9b", "--step-tests=Endless.FirstStepFails"}, SEEDED_GRADER);
  EXPECT_TRUE(eventually([&] { return run.err().contains("Endless.FirstStepFails fails"); }));
  EXPECT_EQ(run.out(), "");
}

Outcome failure_of_kind(FailureKind kind) {
  Outcome outcome{.messages = {"it fails"}, .violation = "it fails", .further_seeds = 2};
  outcome.violation.kind = kind;
  return outcome;
}

TEST(FurtherRuns, RunsAreJudgedInTheOrderOfTheirSeeds) {
  FurtherRuns runs({.explains = false}, /*seed=*/1, {.passed = true, .further_seeds = 2});
  const FurtherRuns::Run first = runs.start_next().value_or(FurtherRuns::Run());
  const FurtherRuns::Run second = runs.start_next().value_or(FurtherRuns::Run());

  runs.record(second, failure_of_kind(FailureKind::progress));
  EXPECT_FALSE(runs.is_done());

  runs.record(first, failure_of_kind(FailureKind::progress));
  EXPECT_TRUE(runs.is_done());
  EXPECT_EQ(runs.seed(), 1001U);
}

TEST(FurtherRuns, TheRunThatExplainsAFailureCannotUndoIt) {
  FurtherRuns runs({}, /*seed=*/1, {.passed = true, .further_seeds = 1});
  runs.record(runs.start_next().value_or(FurtherRuns::Run()), failure_of_kind(FailureKind::safety));

  const FurtherRuns::Run again = runs.start_next().value_or(FurtherRuns::Run());
  EXPECT_FALSE(again.verdict_only);
  runs.record(again, {.passed = true});

  EXPECT_TRUE(runs.is_done());
  EXPECT_NE(runs.outcome().harm(), nullptr);
}

}  // namespace
}  // namespace octet::grading
