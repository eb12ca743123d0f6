#include <gtest/gtest.h>

#include <string>

#include "runtime/temporary_folder.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {
namespace {

constexpr int unit_passed = 0;
constexpr int unit_failed = 1;
constexpr int unit_skipped = 77;

/// Runs `program` as CTest runs a unit test, with the log in a temporary folder.
Captured run_as_unit_test(const Command& program, const std::string& log = "test.log") {
  const TemporaryFolder folder;
  Command command = {OCTET_ROOT "/cmake/run-unit-test", folder.path() / log};
  command.insert(command.end(), program.begin(), program.end());
  return capture(command);
}

/// A stand-in for a GoogleTest program that prints `output` and succeeds.
Command googletest_printing(const std::string& output) {
  return {"printf", "%s\n", output, "--gtest_brief=1"};
}

TEST(UnitVerdict, AProgramThatSucceedsPasses) {
  EXPECT_EQ(run_as_unit_test({"true"}).status, unit_passed);
  EXPECT_EQ(run_as_unit_test(googletest_printing("[  PASSED  ] 10 tests.")).status, unit_passed);
}

TEST(UnitVerdict, AFailureShowsTheOutput) {
  const Captured ran = run_as_unit_test({"sh", "-c", "echo why; exit 77"});
  EXPECT_EQ(ran.status, unit_failed);
  EXPECT_EQ(ran.output, "why\n");
}

TEST(UnitVerdict, AProgramThatNeverRanFails) {
  EXPECT_EQ(run_as_unit_test({"true"}, "no-such-folder/test.log").status, unit_failed);
  EXPECT_EQ(run_as_unit_test({"no-such-program"}).status, unit_failed);
}

TEST(UnitVerdict, GoogleTestMustReportAPassedTest) {
  EXPECT_EQ(run_as_unit_test(googletest_printing("[  PASSED  ] 0 tests.")).status, unit_failed);
  EXPECT_EQ(run_as_unit_test(googletest_printing("Running main()")).status, unit_failed);
}

TEST(UnitVerdict, OneSkippedCaseSkipsTheTask) {
  const std::string output = "[  PASSED  ] 9 tests.\n[  SKIPPED ] 1 test.";
  EXPECT_EQ(run_as_unit_test(googletest_printing(output)).status, unit_skipped);
}

}  // namespace
}  // namespace octet::lab
