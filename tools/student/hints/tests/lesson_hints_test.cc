#include "tools/student/hints/lesson_hints.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/student/hints/hint.h"

namespace octet::hints {
namespace {

std::string hint_for(const std::string& keys) {
  return fmt::format(
      "<details><summary><b>Hint:</b> Why?</summary>\n<!-- for {0} -->\n\n"
      "Nudge for {0}.\n\nAdvice for {0}.\n\n</details>\n\n",
      keys);
}

/// A stage with two lessons, in which each hint repeats its keys.
class KeyedStage {
 public:
  KeyedStage() {
    lab::write_with_folders(path() / "lessons/1a-sums/README.md",
                            "### Step 1: Add\n\n**Tests:** `A.Small`, `A.Large`, `A.Random`\n\n" +
                                hint_for("step") + hint_for("unwritten") + hint_for("A.Large") +
                                hint_for("A.Large, 1a.3") + hint_for("1a.1, 1a.2") +
                                "### Step 2: Carry\n\n**Tests:** `A.Carry`\n\n" + hint_for("1a.4"));
    lab::write_with_folders(path() / "lessons/1b-products/README.md",
                            "### Step 1: Multiply\n\n**Tests:** `B.One`\n\n" + hint_for("step"));
  }

  std::filesystem::path path() const { return root_.path() / "stage1-first"; }

  /// Returns the last line of the first hint.
  std::string nudge(const lab::TestResult& failure) const {
    return lab::lines_of(lesson_hints(failure, path()).best.at(0)).back();
  }

 private:
  TemporaryFolder root_;
};

/// Returns the failure of a test whose claim cites rule 1a.1.
lab::TestResult breaking(const char* rule, const char* test, const char* part = "1a") {
  return {.name = test, .part = part, .claimed_rules = {"1a.1"}, .violation = {.rule = rule}};
}

TEST(LessonHints, TheMostSpecificKeysWin) {
  const KeyedStage stage;
  EXPECT_EQ(stage.nudge(breaking("1a.3", "A.Large")), "Nudge for A.Large, 1a.3.");
  EXPECT_EQ(stage.nudge(breaking("1a.1", "A.Large")), "Nudge for A.Large.");
  EXPECT_EQ(stage.nudge(breaking("1a.1", "A.Small")), "Nudge for 1a.1, 1a.2.");
  EXPECT_EQ(stage.nudge(breaking("1a.3", "A.Small")), "Nudge for step.");
}

TEST(LessonHints, AnUnexpectedRuleOutranksTheTest) {
  EXPECT_EQ(KeyedStage().nudge(breaking("1a.2", "A.Large")), "Nudge for 1a.1, 1a.2.");
}

TEST(LessonHints, ComeFromEarlierPartsButNotFromLaterSteps) {
  const KeyedStage stage;
  EXPECT_EQ(stage.nudge(breaking("1a.4", "B.One", "1b")), "Nudge for 1a.4.");
  EXPECT_EQ(stage.nudge(breaking("1a.4", "A.Random")), "Nudge for step.");
}

TEST(LessonHints, UnwrittenCodeHasItsOwn) {
  EXPECT_EQ(KeyedStage().nudge({.name = "A.Large", .part = "1a", .missing_code = "add.cc:3"}),
            "Nudge for unwritten.");
}

TEST(LessonHints, AreAboutTheStepThatHasBrokenAnEarlierTest) {
  const KeyedStage stage;
  create_directories(lab::grader_of(stage.path()));
  lab::TestResult broken = breaking("1a.4", "A.Large");
  broken.passed_before = true;
  const lab::Grade grade = {.tests = {{.name = "A.Small", .part = "1a", .passed = true},
                                      broken,
                                      {.name = "A.Random", .part = "1a", .passed = true}},
                            .working_steps = {{"1a", 2}}};

  const std::vector<std::string> hints = hints_for(grade, stage.path());
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "belongs to step 1 and has passed before", hints.at(0));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "you are still at step 2", hints.at(0));
  EXPECT_TRUE(hints.at(1).ends_with("Nudge for 1a.4.\n")) << hints.at(1);
}

TEST(LessonHints, AreAboutTheFailureOnTheScreenAndPrecedeAMatchingMistake) {
  const KeyedStage stage;
  lab::write_with_folders(lab::grader_of(stage.path()) / "sums/mutants.md",
                          "## 1_a\nOverflows (1a.3).\nMust fail: A.Large\n"
                          "## 2_b\nSubtracts (1a.1).\nMust fail: A.Large\n");
  const lab::Grade grade = {.tests = {breaking("1a.1", "A.Small"), breaking("1a.3", "A.Large")},
                            .first_failure = "A.Large"};

  const std::vector<std::string> hints = hints_for(grade, stage.path());
  EXPECT_TRUE(hints.at(0).ends_with("Nudge for A.Large, 1a.3.\n")) << hints.at(0);
  EXPECT_TRUE(hints.at(1).ends_with("Advice for A.Large, 1a.3.\n")) << hints.at(1);
  EXPECT_TRUE(hints.at(2).ends_with("A.Large.\n\n- Overflows (1a.3).\n")) << hints.at(2);
}

}  // namespace
}  // namespace octet::hints
