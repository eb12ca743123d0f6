#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "graders/harness/tests/evil_run.h"

namespace octet::grading {
namespace {

/// Grades a test of disturbed_grader.cc, which passes only if it gets a second attempt.
bool is_retried(const std::string& test) {
  const TemporaryFolder folder;
  setenv("ATTEMPT_MARKER", folder.file("attempted").c_str(), /*overwrite=*/1);

  EvilRun run({"--test", test, "--json", folder.file("results.json")}, DISTURBED_GRADER);
  run.wait();
  return tests_in(folder.file("results.json")).at(test)["passed"];
}

TEST(Disturbance, AShortageInASystemErrorEarnsAnotherAttempt) {
  EXPECT_TRUE(is_retried("Once.LacksDescriptors"));
}

TEST(Disturbance, AnExceptionAfterAFailedWriteEarnsAnotherAttempt) {
  EXPECT_TRUE(is_retried("Once.FindsTheDiskFull"));
}

TEST(Disturbance, ASignalThatMayComeFromOutsideEarnsAnotherAttempt) {
  EXPECT_TRUE(is_retried("Once.IsTerminated"));
}

TEST(Disturbance, TheTextOfAFailureEarnsNothing) {
  EXPECT_FALSE(is_retried("Once.SoundsLikeTheMachine"));
}

}  // namespace
}  // namespace octet::grading
