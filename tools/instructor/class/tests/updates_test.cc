#include <gtest/gtest.h>

#include "tools/instructor/class/tests/term_test.h"

namespace octet::classroom {
namespace {

TEST_F(TermTest, ChangedTestsAreReported) {
  push("ann", 6, "1a", 30);
  grade_on(20);
  write_with_folders(path("tree/graders/stage1-x/new_test.cc"), "");
  EXPECT_HAS(grade_on(20, "store"), "the tests of echo have changed");
}

TEST_F(TermTest, ChangedSafetyTestsAreReported) {
  push("ann", 6, "1a", 30);
  grade_on(20);
  auto stages = nlohmann::json::parse(read_file(path("tree/build/dev/stages.json")));
  stages[0]["parts"][0]["safety"] = {"A.*"};
  write_with_folders(path("tree/build/dev/stages.json"), stages.dump());
  EXPECT_HAS(grade_on(20, "store"), "the tests of echo have changed");
}

TEST_F(TermTest, AnotherPartsTestsMatterOnlyIfTheyAreIncluded) {
  push("ann", 6, "1a", 30);
  write_with_folders(path("tree/graders/stage1-x/1a/a_test.cc"),
                     "#include \"graders/stage1-x/x.h\"");
  grade_on(20);
  write_with_folders(path("tree/graders/stage1-x/1b/helper.h"), "int x;");
  EXPECT_LACKS(grade_on(20, "store"), "the tests of echo have changed");

  write_with_folders(path("tree/graders/stage1-x/x.h"),
                     "#include \"graders/stage1-x/1b/helper.h\"");
  grade_on(20);
  write_with_folders(path("tree/graders/stage1-x/1b/helper.h"), "int y;");
  EXPECT_HAS(grade_on(20, "store"), "the tests of echo have changed");
}

TEST_F(TermTest, AnUpdateThatChangesNoCodeKeepsTheGrades) {
  push("ann", 6, "1a", 30);
  write_with_folders(path("tree/runtime/node.h"), "int x;\n");
  grade_on(20);
  write_with_folders(path("tree/runtime/node.h"), "  // A new comment.\nint x;\n");
  write_with_folders(path("tree/runtime/version.h"), "5.0.99");
  write_with_folders(path("tree/runtime/tests/new_test.cc"), "int y;");
  EXPECT_LACKS(grade_on(20, "store"), "have changed");
}

}  // namespace
}  // namespace octet::classroom
