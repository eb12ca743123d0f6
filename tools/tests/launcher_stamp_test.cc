#include <gtest/gtest.h>

#include <algorithm>

#include "tools/tests/fresh_tree.h"

namespace octet::lab {
namespace {

/// A tree whose build does nothing but count how often it runs.
class CountingTree : public FreshTree {
 public:
  CountingTree() {
    write("tools/repair-build", "#!/bin/sh\n");
    write("runtime/node.h", "one");
    write("stage1-sockets/starter/echo.cc", "one");
    write("build/dev/build.ninja", "");
    for (const char* program :
         {"build/dev/tools/lab_grade", "build/dev/tools/lab_hint", "build/dev/tools/lab_view"}) {
      write(program, "#!/bin/sh\n");
      fs::permissions(path() / program, fs::perms::owner_all);
    }

    write("build/count", "");
    fake_program("ninja", R"([ "$3" = -t ] || echo >>"$LAB_ROOT/build/count")");
  }

  std::ptrdiff_t builds_after(const char* subcommand) const {
    EXPECT_EQ(lab({subcommand}).status, 0);
    return std::ranges::count(read("build/count"), '\n');
  }
};

TEST(LauncherStamp, AHintBuildsNothingAfterAnEditOfTheStudentsFiles) {
  const CountingTree tree;
  EXPECT_EQ(tree.builds_after("hint"), 1);

  tree.write("stage1-sockets/starter/echo.cc", "another");
  EXPECT_EQ(tree.builds_after("hint"), 1);
}

TEST(LauncherStamp, GradingAfterAnEditGoesStraightToTheProgram) {
  const CountingTree tree;
  EXPECT_EQ(tree.builds_after("grade"), 1);

  tree.write("stage1-sockets/starter/echo.cc", "another");
  EXPECT_EQ(tree.builds_after("grade"), 1);

  tree.write("runtime/node.h", "another");
  EXPECT_EQ(tree.builds_after("grade"), 2);
}

TEST(LauncherStamp, ASecondViewBuildsNothing) {
  const CountingTree tree;
  EXPECT_EQ(tree.builds_after("view"), 1);
  EXPECT_EQ(tree.builds_after("view"), 1);
}

TEST(LauncherStamp, AnyOtherChangeBuildsAgain) {
  const CountingTree tree;
  EXPECT_EQ(tree.builds_after("hint"), 1);

  // The same size and modification time, as after cp -p.
  const fs::path header = tree.path() / "runtime/node.h";
  const fs::file_time_type before = last_write_time(header);
  tree.write("runtime/node.h", "two");
  last_write_time(header, before);
  EXPECT_EQ(tree.builds_after("hint"), 2);

  tree.write("stage1-sockets/starter/helper.cc", "");
  EXPECT_EQ(tree.builds_after("hint"), 3);

  tree.write("build/dev/tools/lab_hint", "#!/bin/sh\n# damaged\n");
  EXPECT_EQ(tree.builds_after("hint"), 4);
}

}  // namespace
}  // namespace octet::lab
