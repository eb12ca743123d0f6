#include <gtest/gtest.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include "graders/harness/tests/evil_run.h"

namespace octet::grading {
namespace {

/// The grader under the name that the build gives to a part's program.
struct PartProgram {
  explicit PartProgram(const std::string& part) : path(folder.file("grade_9_starter." + part)) {
    std::filesystem::create_symlink(GRADER_UNDER_TEST, path);
  }
  TemporaryFolder folder;
  std::string path;
};

TEST(AsGoogleTest, RunsItsOwnPartWithoutArguments) {
  const PartProgram program("9d");
  EvilRun run({}, program.path);
  EXPECT_EQ(run.wait(), 0);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "[  PASSED  ] 1 test.", run.out());
}

TEST(AsGoogleTest, ListsOnlyItsOwnPart) {
  const PartProgram program("9d");
  EvilRun run({"--gtest_list_tests"}, program.path);
  EXPECT_EQ(run.wait(), 0);
  EXPECT_EQ(run.out(), "Extra.\n  Bonus\n");
}

TEST(AsGoogleTest, ReportsACrashAndContinues) {
  const PartProgram program("9b");
  EvilRun run({"--gtest_filter=Crashes.Abort:Throws.Number"}, program.path);
  EXPECT_EQ(run.wait(), 1);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "SIGABRT", run.out());
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "2 FAILED TESTS", run.out());
}

TEST(AsGoogleTest, ItsVariablesDoNotReachATest) {
  const PartProgram program("9b");
  for (const char* const variable : {"GTEST_BREAK_ON_FAILURE=1", "GTEST_THROW_ON_FAILURE=1"}) {
    EvilRun run({variable, program.path, "--gtest_filter=Throws.Exception"}, "env");
    EXPECT_EQ(run.wait(), 1) << variable;
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "index 9 of 3", run.out());
    EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "SIGTRAP", run.out());
  }
}

constexpr int ptrace_forbidden = 77;  // the child's exit status

TEST(AsGoogleTest, RunsTheTestInTheDebuggedProcess) {
  const PartProgram program("9b");
  const pid_t child = fork();
  ASSERT_GE(child, 0);
  if (child == 0) {
    if (ptrace(PTRACE_TRACEME, 0, nullptr, nullptr) != 0) _exit(ptrace_forbidden);
    execl(program.path.c_str(), program.path.c_str(), "--gtest_filter=Crashes.Abort", nullptr);
    _exit(127);
  }

  int status = 0;
  while (waitpid(child, &status, 0) == child && WIFSTOPPED(status) && WSTOPSIG(status) != SIGABRT) {
    ptrace(PTRACE_CONT, child, nullptr, nullptr);
  }

  if (WIFEXITED(status) && WEXITSTATUS(status) == ptrace_forbidden)
    GTEST_SKIP() << "this machine forbids ptrace";
  ASSERT_TRUE(WIFSTOPPED(status)) << "the debugger never saw the test abort";
  kill(child, SIGKILL);
  waitpid(child, nullptr, 0);
}

}  // namespace
}  // namespace octet::grading
