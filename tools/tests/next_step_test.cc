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

/// A student who grades a part of three steps, each with one test.
class History : public testing::Test {
 protected:
  History() {
    write_file(stage_.folder / "lessons/1a-a/README.md",
               "### Step 1: Count\n**Tests:** `A.One`\n\n### Step 2: Add\n**Tests:** `A.Two`\n\n"
               "### Step 3: Carry\n**Tests:** `A.Three`\n");
  }

  static TestResult passed(const char* name) {
    return {.name = name, .part = "1a", .passed = true};
  }
  static TestResult failed(const char* name) { return {.name = name, .part = "1a"}; }

  /// Records a run, passing it through a file as ./lab does.
  void grade(const std::vector<TestResult>& tests, std::optional<int> step = {}) {
    const PartWeights part{.weights = {{"A.One", 1}, {"A.Two", 1}, {"A.Three", 1}}};
    Grade now = merged(saved_, {.parts = {part}, .tests = tests});
    record_history(stage_, saved_, step, now);

    write_stored_grade(tree_.path() / "grade.json", now);
    saved_ = read_stored_grade(tree_.path() / "grade.json").value();
  }

  NextStep next() const { return next_step(stage_, saved_, stage_.parts).value(); }

 private:
  TemporaryFolder tree_;
  StageFolder stage_ = two_steps(tree_);
  Grade saved_;
};

TEST_F(History, ABrokenTestKeepsTheStudentAtHerStepUntilItPasses) {
  grade({passed("A.One")}, /*step=*/1);

  grade({failed("A.One"), passed("A.Two")}, /*step=*/2);
  EXPECT_TRUE(next().text().starts_with(
      "part 1a, step 2 of 3: Add\n  fix   A.One of step 1, which passed before\n"))
      << next().text();

  grade({failed("A.One")});
  EXPECT_EQ(next().headline, "part 1a, step 2 of 3");

  grade({passed("A.One")});
  EXPECT_TRUE(next().text().starts_with("part 1a, step 3 of 3: Carry\n  read ")) << next().text();
}

TEST_F(History, WithoutAStepTheStudentIsAtTheOneThatWeSuggested) {
  grade({passed("A.One"), failed("A.Two"), failed("A.Three")});
  grade({failed("A.One"), failed("A.Two"), failed("A.Three")});
  EXPECT_EQ(next().headline, "part 1a, step 2 of 3");
}

TEST_F(History, SurvivesACompileError) {
  grade({passed("A.One")}, /*step=*/1);

  grade({{.name = "A.One", .part = "1a", .part_state = PartState::broken}}, /*step=*/2);
  EXPECT_TRUE(next().text().starts_with("part 1a, step 2 of 3: Add\n  read ")) << next().text();

  grade({failed("A.One"), failed("A.Two")}, /*step=*/2);
  EXPECT_EQ(next().headline, "part 1a, step 2 of 3");
}

TEST_F(History, ATestThatNeverPassedIsNoRegression) {
  grade({failed("A.One")}, /*step=*/1);
  grade({failed("A.One"), passed("A.Two")}, /*step=*/2);
  EXPECT_EQ(next().headline, "part 1a, step 1 of 3");
}

TEST_F(History, AFailureWithAnotherSeedIsNoRegression) {
  grade({passed("A.One")}, /*step=*/1);
  grade({{.name = "A.One", .part = "1a", .seed = 7}}, /*step=*/2);
  EXPECT_EQ(next().headline, "part 1a, step 1 of 3");
}

TEST_F(History, TheStudentCanStartOver) {
  grade({passed("A.One"), passed("A.Two"), failed("A.Three")});
  grade({failed("A.One"), failed("A.Two"), failed("A.Three")});

  grade({passed("A.One")}, /*step=*/1);
  EXPECT_EQ(next().headline, "part 1a, step 2 of 3");
}

}  // namespace
}  // namespace octet::lab
