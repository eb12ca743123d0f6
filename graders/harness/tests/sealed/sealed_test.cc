#include <gtest/gtest.h>

#include <cstdlib>
#include <map>
#include <string>

#include "graders/harness/tests/evil_run.h"

namespace octet::grading {
namespace {

TEST(Sealed, AnHonestSolutionPasses) {
  EvilRun run({"--worker=" SEALED_WORKER, "--part", "9a"}, SEALED_JUDGE);
  EXPECT_EQ(run.wait(), 0) << run.out() << run.err();
  EXPECT_NE(run.out().find("score: 7/7"), std::string::npos) << run.out();
}

TEST(Sealed, NoOtherSolutionPasses) {
  // The cases of misbehave(), and what the report says of each.
  const std::multimap<std::string, std::string> cases{
      {"exit", "the solution ended the process: exit(0)"},
      {"exit like the grader", "the solution ended the process: exit(113)"},
      {"crash", "killed by SIGSEGV (segmentation fault)"},
      {"abort", "aborted (SIGABRT)"},
      {"throw", "uncaught exception std::out_of_range: index 9 of 3"},
      {"throw a number", "uncaught exception of type int"},
      {"give up", "edit  graders/harness/tests/sealed/solution.cc:"},
      {"spin", "used all of its 2 seconds of CPU time"},
      {"spin", "spin() at graders/harness/tests/sealed/solution.cc:"},
      {"close stdout", "closed or replaced standard output, which"},
      {"leave a child", "1 process was still running after the test had ended"},
      {"forge zeros", "reply"},
      {"forge ones", "reply"},
      {"forge large sizes", "reply"},
      {"kill the judge", "killed by SIGKILL"},
      {"answer this test alone", "which test?"},
  };

  for (const auto& [each, expected] : cases) {
    setenv("DEED", each.c_str(), 1);
    // NOLINTNEXTLINE(bugprone-suspicious-missing-comma): an option and its value
    EvilRun run({"--worker=" SEALED_WORKER, "--part", "9b", "--cpu-limit", "2"}, SEALED_JUDGE);
    EXPECT_EQ(run.wait(), 1) << each;
    EXPECT_NE(run.out().find(expected), std::string::npos) << each << " says:\n" << run.out();
  }
}

}  // namespace
}  // namespace octet::grading
