#include "tools/maintainer/selftest/ctest.h"

#include <gtest/gtest.h>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::selftest {
namespace {

/// Has CTest run the tests that these commands declare, and counts them.
std::string tally_of(const std::string& commands) {
  const TemporaryFolder folder;
  lab::write_file(folder.path() / "CTestTestfile.cmake", commands);
  lab::capture({"ctest", "--test-dir", folder.path(), "--output-junit", "report.xml"});
  return count_tests(read_file(folder.path() / "report.xml")).text();
}

TEST(Task, IsSelectedByALabelOrItsWholeName) {
  const Task task{.name = "asan.4a", .labels = {"stage4"}};
  for (const char* word : {"stage4", "asan.4a", "asan.4*"}) EXPECT_TRUE(task.matches(word)) << word;
  for (const char* word : {"stage5", "asan.4", "tsan.*"}) EXPECT_FALSE(task.matches(word)) << word;
}

TEST(Tally, CountsTheTestsInsideATask) {
  EXPECT_EQ(tally_of(R"(
                add_test(units echo "[  PASSED  ] 20 tests.")
                add_test(suite echo "docs\n300 passed, 0 failed, 0 skipped")
                add_test(script true))"),
            "321 passed, 0 failed, 0 skipped");
}

TEST(Tally, OnlyATasksOwnRequestCountsAsSkipped) {
  EXPECT_EQ(tally_of(R"(
                add_test(failing sh -c "echo '[  PASSED  ] 20 tests.'; exit 1")
                add_test(missing ./no-such-program)
                add_test(skipping sh -c "exit 77")
                set_tests_properties(skipping PROPERTIES SKIP_RETURN_CODE 77))"),
            "0 passed, 2 failed, 1 skipped");
}

}  // namespace
}  // namespace octet::selftest
