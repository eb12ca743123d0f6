#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/lessons/steps.h"

namespace octet::lab {
namespace {

/// Creates a stage whose only part has two steps.
StageFolder two_steps(const TemporaryFolder& tree) {
  const StageFolder stage{.number = 1,
                          .name = "x",
                          .folder = tree.path() / "stage1-x",
                          .parts = {{.id = "1a", .folder = "a", .title = ""}}};
  write_with_folders(stage.folder / "lessons/1a-a/README.md",
                     "### Step 1: Count\r\n**Tests:** `A.One`,\r\n`A.Two`\r\n\r\n"
                     "### Step 2: Add\r\n**Tests:** `A.Three`\r\n");
  return stage;
}

Grade passing(const std::vector<std::string>& names) {
  Grade grade;
  for (const std::string& name : names) grade.tests.push_back({.name = name, .passed = true});
  return grade;
}

TEST(NextStep, IsTheFirstWithATestThatHasNotPassed) {
  const TemporaryFolder tree;
  const StageFolder stage = two_steps(tree);
  EXPECT_EQ(next_step(stage, passing({"A.One", "A.Three"}), stage.parts).value().text(),
            "part 1a, step 1 of 2: Count\n"
            "  read  stage1-x/lessons/1a-a/README.md\n"
            "  or    ./lab book 1a, to read it in a browser\n"
            "  then  ./lab grade 1a --step 1");
  EXPECT_EQ(next_step(stage, passing({"A.One", "A.Two"}), stage.parts).value().headline,
            "part 1a, step 2 of 2");
}

TEST(NextStep, NamesTheLabAndAtFirstTheChapter) {
  const TemporaryFolder tree;
  const StageFolder stage = two_steps(tree);
  write_file(stage.folder / "lessons/1a-a/lab.md", "## Build it\n\nEdit a.cc.\n");
  const auto details = [&](const std::vector<std::string>& passed) {
    return next_step(stage, passing(passed), stage.parts).value().details;
  };

  EXPECT_PRED_FORMAT2(testing::IsSubstring,
                      "  read  stage1-x/lessons/1a-a/README.md\n"
                      "  and   stage1-x/lessons/1a-a/lab.md\n  or ",
                      details({"A.One"}));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "  read  stage1-x/lessons/1a-a/lab.md\n  or ",
                      details({"A.One", "A.Two"}));
}

TEST(NextStep, KeepsTheOptionsOfASavedGrade) {
  const TemporaryFolder tree;
  const Grade saved = nlohmann::json(Grade{.options = " --on-reference"});
  const StageFolder stage = two_steps(tree);
  EXPECT_TRUE(
      next_step(stage, saved, stage.parts).value().details.ends_with("--step 1 --on-reference"));
}

TEST(NextStep, AStepIncludesTheTestsOfEarlierOnes) {
  const TemporaryFolder tree;
  const StageFolder stage = two_steps(tree);
  EXPECT_EQ(tests_through(stage, stage.parts[0], 2),
            (std::vector<std::string>{"A.One", "A.Two", "A.Three"}));
  EXPECT_THROW(tests_through(stage, stage.parts[0], 0), UsageError);
  EXPECT_THROW(tests_through(stage, stage.parts[0], 3), UsageError);
}

}  // namespace
}  // namespace octet::lab
