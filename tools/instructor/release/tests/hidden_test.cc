#include <gtest/gtest.h>

#include <string>

#include "runtime/tests/error_of.h"
#include "tools/instructor/release/hidden_tests.h"
#include "tools/instructor/release/tests/fixture.h"
#include "tools/shared/console/errors.h"

namespace octet::release {
namespace {

const fs::path sums = "graders/stage1-first/sums";
const fs::path lesson = "stage1-first/lessons/1a-sums";

TEST(Hiding, RemovesTheFileAndDeclaresItsWeight) {
  for (const char* word : {"Sums.Hard", "Sums.H*", "hard_test.cc", "sums/h*_test.cc"}) {
    const ReleaseFixture fixture;
    fixture.release({.through = 1, .hidden_tests = {word}});
    EXPECT_FALSE(fixture.has(sums / "hard_test.cc")) << word;
    EXPECT_TRUE(fixture.has(sums / "easy_test.cc")) << word;
    EXPECT_EQ(fixture.declared("1a").hidden_weight, 40) << word;
    const plan::Course course{.file = {}, .assignments = {{.hidden = {word}}}};
    EXPECT_EQ(plan::split_tests(course, fixture.project().stage("1")).hidden,
              std::set<std::string>{"Sums.Hard"});
  }
}

TEST(Hiding, RejectsAWordThatMatchesNothing) {
  EXPECT_THROW(ReleaseFixture().release({.through = 1, .hidden_tests = {"Sums.Harder"}}),
               lab::UsageError);
}

TEST(Hiding, RejectsHalfOfAFile) {
  const ReleaseFixture fixture;
  fixture.write(sums / "more_test.cc",
                "GRADED_TEST(Sums, A, 1, \"\") {}\nGRADED_TEST(Sums, B, 1, \"\") {}\n");
  fixture.commit();
  const std::string message = error_of<lab::UsageError>(
      [&] { fixture.release({.through = 1, .hidden_tests = {"Sums.A"}}); });
  EXPECT_NE(message.find("sums/more_test.cc also contains Sums.B;"), message.npos) << message;
}

TEST(Hiding, RejectsACopyOfAHiddenTest) {
  for (const fs::path& copy :
       {sums / "hard_test copy.cc", sums / "old_test.cc", lesson / "README.md"}) {
    const ReleaseFixture fixture;
    fixture.write(copy, "GRADED_TEST(Sums, Hard, 40, \"\") {}\n");
    fixture.commit();

    const std::string message = error_of<lab::UsageError>(
        [&] { fixture.release({.through = 1, .hidden_tests = {"hard_test.cc"}}); });
    EXPECT_PRED_FORMAT2(testing::IsSubstring, copy.string() + " has a copy", message);
  }
}

TEST(Hiding, KeepsOnlyTheHelpersOfVisibleTests) {
  const ReleaseFixture fixture;
  const auto include = [](const char* name) {
    return "#include \"" + (sums / name).string() + "\"\n";
  };
  fixture.write(sums / "easy_test.cc",
                include("common.h") + "GRADED_TEST(Sums, Easy, 1, \"\") {}\n");
  fixture.write(sums / "hard_test.cc",
                include("scenarios.h") + "GRADED_TEST(Sums, Hard, 1, \"\") {}\n");
  fixture.write(sums / "scenarios.h", include("common.h") + "void overflow();\n");
  fixture.write(sums / "overflow.cc",
                include("scenarios.h") + include("limits.h") + "void overflow() {}\n");
  fixture.write(sums / "limits.h", "");
  fixture.write(sums / "common.h", "void add();\n");
  fixture.write(sums / "adding.cc", include("common.h") + include("digits.h") + "void add() {}\n");
  fixture.write(sums / "digits.h", "");
  fixture.commit();

  fixture.release({.through = 1, .hidden_tests = {"Sums.Hard"}});
  for (const char* file : {"scenarios.h", "overflow.cc", "limits.h"})
    EXPECT_FALSE(fixture.has(sums / file)) << file;
  for (const char* file : {"common.h", "adding.cc", "digits.h"})
    EXPECT_TRUE(fixture.has(sums / file)) << file;
}

TEST(Hiding, RemovesTheTestFromItsLesson) {
  const ReleaseFixture fixture;
  fixture.write(lesson / "README.md",
                "# 1a\n\n![One is lost.](one.svg) ![Two](two.svg)\n"
                "\n### Step 1: Both\n\n**Tests:** `Sums.Easy`,\n`Sums.Hard`\n"
                "\n## A typical failure\n\nFAILED Sums.Easy  part 1a\n\n## Reading\n");
  fixture.write(lesson / "runs.yaml",
                "tour: &easy {title: a, test: Sums.Easy, marks: &marks [{event: b}]}\n"
                "figures: {one: *easy, two: {title: c, test: Sums.Hard, marks: *marks}}\n");
  for (const char* file : {"one.svg", "two.svg", "tour.js"}) fixture.write(lesson / file, "");
  fixture.commit();

  fixture.release({.through = 1, .hidden_tests = {"Sums.Easy"}});
  EXPECT_EQ(fixture.text(lesson / "README.md"),
            "# 1a\n\nOne is lost. ![Two](two.svg)\n"
            "\n### Step 1: Both\n\n**Tests:** `Sums.Hard`, and hidden ones.\n\n## Reading\n");
  EXPECT_FALSE(fixture.has(lesson / "one.svg"));
  EXPECT_FALSE(fixture.has(lesson / "tour.js"));
  EXPECT_TRUE(fixture.has(lesson / "two.svg"));
}

TEST(Hiding, RemovesTheTestFromTheKeysOfHints) {
  const ReleaseFixture fixture;
  fixture.write(lesson / "README.md", "<!-- for Sums.Hard, Sums.Easy, 1a.2 -->\n");
  fixture.commit();

  fixture.release({.through = 1, .hidden_tests = {"Sums.Easy"}});
  EXPECT_EQ(fixture.text(lesson / "README.md"), "<!-- for Sums.Hard, hidden, 1a.2 -->\n");
}

TEST(Hiding, RemovesTheTestFromTheLabAndItsHints) {
  const ReleaseFixture fixture;
  fixture.write(lesson / "lab.md",
                "### Step 1: Both\n\nSee [2a.1](../absent.md#2a.1).\n"
                "\n**Tests:** `Sums.Easy`, `Sums.Hard`\n\n[Hints](hints.md#step-1-both)\n");
  fixture.write(lesson / "hints.md",
                "## Step 1: Both\n\n<!-- for Sums.Easy -->\n"
                "\n## A typical failure\n\nFAILED Sums.Easy  part 1a\n");
  fixture.commit();

  fixture.release({.through = 1, .hidden_tests = {"Sums.Easy"}});
  EXPECT_EQ(fixture.text(lesson / "lab.md"),
            "### Step 1: Both\n\nSee 2a.1.\n"
            "\n**Tests:** `Sums.Hard`, and hidden ones.\n\n[Hints](hints.md#step-1-both)\n");
  EXPECT_EQ(fixture.text(lesson / "hints.md"), "## Step 1: Both\n\n<!-- for hidden -->\n");
}

TEST(Release, StepsComeOnlyWithTheSolution) {
  for (const int solutions : {0, 1}) {
    const ReleaseFixture fixture;
    fixture.write(sums / "checkpoints.md", "## Step 1\n");
    fixture.commit();

    fixture.release({.through = 1, .solutions = solutions});
    EXPECT_EQ(fixture.has("stage1-first/reference/steps/1a-1.json"), solutions == 1);
    EXPECT_FALSE(fixture.has(sums / "checkpoints.md"));
  }
}

TEST(Hiding, RemovesTheMeasuresOfTheTest) {
  const ReleaseFixture fixture;
  fixture.write(sums / "measures.yaml", "measures:\n  - test: Sums.Easy\n  - test: Sums.Hard\n");
  fixture.commit();
  fixture.release({.through = 1, .hidden_tests = {"Sums.Easy"}});
  EXPECT_EQ(fixture.text(sums / "measures.yaml"), "measures:\n  - test: Sums.Hard\n");
}

TEST(Release, HintsHaveNoCodeAndNothingOfHiddenTests) {
  const ReleaseFixture fixture;
  fixture.write("graders/stage1-first/sums/mutants.md",
                "## 1_a\nAdds one.\nMust fail: Sums.Easy, Sums.Hard\n```diff\n- six()\n```\n"
                "## 2_b\nFails with two and two.\nMust fail: Sums.Hard\n");
  fixture.write("graders/stage1-first/symptoms.txt",
                "Sums.Easy passes 2 fails 1\nSums.Hard passes fails 1 2\n");
  fixture.commit();

  fixture.release({.through = 1, .hidden_tests = {"Sums.Hard"}});
  EXPECT_EQ(fixture.text("stage1-first/hints.json"), R"([
{"must_fail":["Sums.Easy"],"rules":[],"sentence":"Adds one.","symptoms":{"Sums.Easy":true}}
]
)");
  EXPECT_TRUE(fixture.given().has_hints);
}

/// Returns the error, if any, from an update that adds the visible test Sums.Moved.
std::string error_for_new_test(const Words& hidden, const Words& unhide) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1, .hidden_tests = hidden});
  fixture.write(sums / "moved_test.cc", "GRADED_TEST(Sums, Moved, 1, \"\") {}\n");
  fixture.write("graders/stage2-second/powers/new_test.cc",
                "GRADED_TEST(Powers, New, 1, \"\") {}\n");
  fixture.commit();

  const Draft draft = fixture.draft({.through = 2, .hidden_tests = hidden});
  return error_of<lab::UsageError>(
      [&] { check_new_tests(fixture.project(), fixture.course(), draft.commit, unhide); });
}

TEST(Release, ANewTestBesideHiddenOnesHasToBeNamed) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "--unhide 'Sums.Moved'",
                      error_for_new_test({"hard_test.cc"}, /*unhide=*/{}));
  EXPECT_EQ(error_for_new_test({"hard_test.cc"}, /*unhide=*/{"moved_test.cc"}), "");
  EXPECT_EQ(error_for_new_test(/*hidden=*/{}, /*unhide=*/{}), "");
}

TEST(Release, ATestThatWeDidNotShipHasToBeNamed) {
  const ReleaseFixture fixture;
  fixture.write(plan::public_tests_file, "Sums.E*  # ours\n");
  fixture.commit();
  fixture.release({.through = 1});
  const auto error_with = [&](const Words& unhide, const fs::path& course) {
    return error_of<lab::UsageError>(
        [&] { check_public_tests(fixture.project(), fixture.course(), unhide, course); });
  };

  EXPECT_PRED_FORMAT2(testing::IsSubstring, "secret: Sums.Hard;", error_with({}, /*course=*/""));
  EXPECT_EQ(error_with({"hard_test.cc"}, /*course=*/""), "");
  EXPECT_EQ(error_with({}, fixture.course()), "");
  EXPECT_EQ(plan::split_tests({}, fixture.project().stage("1")).hidden,
            plan::TestNames{"Sums.Hard"});
}

TEST(Release, AnUpdateFindsTheHiddenWeightWhereVersion530DeclaredIt) {
  const ReleaseFixture fixture;
  const Contents contents{.through = 1, .hidden_tests = {"hard_test.cc"}};
  fixture.release(contents);
  fs::remove(fixture.course() / "stage1-first/withheld.json");
  lab::write_file(fixture.course() / "stage1-first/CMakeLists.txt",
                  declarations("stage1-first", {"1a sums Sums HIDDEN_WEIGHT 40"}));
  Git(fixture.course())({"commit", "--all", "--amend", "--no-edit"});

  fixture.write(sums / "moved_test.cc", "GRADED_TEST(Sums, Moved, 1, \"\") {}\n");
  fixture.commit();
  const Draft draft = fixture.draft(contents);
  EXPECT_THROW(check_new_tests(fixture.project(), fixture.course(), draft.commit, /*unhide=*/{}),
               lab::UsageError);

  merge(fixture.course(), draft);
  EXPECT_EQ(fixture.text("stage1-first/CMakeLists.txt"),
            declarations("stage1-first", {"1a sums Sums"}));
  EXPECT_EQ(fixture.declared("1a").hidden_weight, 40);
}

TEST(Release, ReportsTestsHiddenTooLate) {
  const auto late = [](const std::vector<std::string>& first) {
    const ReleaseFixture fixture;
    fixture.release({.through = 1, .hidden_tests = first});
    const Draft draft = fixture.draft({.through = 2, .hidden_tests = {"Sums.Hard"}});
    return hidden_too_late(fixture.project(), fixture.course(), draft.commit);
  };
  EXPECT_EQ(late({}), std::vector<std::string>{"Sums.Hard"});
  EXPECT_EQ(late({"Sums.Hard"}), std::vector<std::string>());
}

}  // namespace
}  // namespace octet::release
