#include <gtest/gtest.h>

#include "runtime/support/builtin_properties.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/open_drills.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/student/hints/hint.h"
#include "tools/student/hints/offer.h"
#include "tools/student/hints/pages.h"
#include "tools/student/hints/ranking.h"

namespace octet::hints {
namespace {

namespace fs = std::filesystem;
using Texts = std::vector<std::string>;

constexpr auto no_leader = "expected a leader, but there was none for 12s";

lab::TestResult failed(const char* name, const char* part, const char* message) {
  return {.name = name, .part = part, .claimed_rules = {"1a.2"}, .messages = {message}};
}

lab::TestResult violating(const char* name, const char* rule) {
  lab::TestResult test = failed(name, "1a", "it is wrong");
  test.violation = {.rule = rule, .rules = {rule}};
  return test;
}

lab::Grade grade_of(const std::vector<lab::TestResult>& tests) {
  return {.parts = {{.weights = {{"A.One", 1}, {"B.One", 1}}}}, .tests = tests};
}

/// Creates a stage without mutants under `root`.
fs::path make_stage(const TemporaryFolder& root) {
  const fs::path stage = root.path() / "stage1-first";
  fs::create_directories(stage);
  fs::create_directories(lab::grader_of(stage));
  return stage;
}

TEST(Symptoms, AreReadAsTheyWereWritten) {
  const TemporaryFolder root;
  const fs::path stage = make_stage(root);
  EXPECT_TRUE(read_symptoms(stage).empty());
  const RecordedSymptoms recorded = {{1, {{"A.One", false}, {"A.Two", true}}},
                                     {2, {{"A.One", true}, {"A.Two", true}}}};
  write_symptoms(stage, recorded);
  EXPECT_EQ(read_symptoms(stage), recorded);
}

TEST(Ranking, RecordedSymptomsDecideBetweenMistakesOfOneTest) {
  const std::vector<Mistake> mistakes = {{"votes twice", {"A.One"}, {{"A.Two", true}}},
                                         {"waits forever", {"A.One"}, {{"A.Two", false}}},
                                         {"is of another part", {"B.One"}}};
  const Evidence evidence{.failed = {{"A.One", {"1a.1"}}}, .passed = {"A.Two"}};
  EXPECT_EQ(likely_mistakes(evidence, mistakes, 3), (Texts{"waits forever", "votes twice"}));
}

TEST(Ranking, TestsAndRulesAreEnoughWithoutSymptoms) {
  const std::vector<Mistake> mistakes = {
      {.sentence = "a", .must_fail = {"A.One", "A.Two"}, .rules = {"1a.1"}},
      {.sentence = "b", .must_fail = {"A.One"}, .rules = {"1a.1"}},
      {.sentence = "c", .must_fail = {"A.One"}, .rules = {"1a.2"}}};
  const Evidence evidence{.failed = {{"A.One", {"1a.2"}}}, .passed = {"A.Two"}};
  EXPECT_EQ(likely_mistakes(evidence, mistakes, 2), (Texts{"c", "b"}));
}

TEST(Mistakes, CanBeSelectedByTheTestsThatTheyFail) {
  const fs::path stage = fs::path(OCTET_ROOT) / "stage2-clocks-rpc";
  std::vector<Mistake> expected = read_mistakes(stage);
  const std::string test = *expected.front().must_fail.begin();
  ASSERT_GT(std::erase_if(expected, [&](const Mistake& each) { return !each.fails(test); }), 0U);

  const std::vector<Mistake> selected = read_mistakes(stage, {test});
  EXPECT_TRUE(std::ranges::equal(selected, expected, {}, &Mistake::sentence, &Mistake::sentence));
  EXPECT_TRUE(std::ranges::equal(selected, expected, {}, &Mistake::rules, &Mistake::rules));
}

TEST(Pages, HaveEachRuleThatAMistakeCites) {
  std::set<std::string> rules;
  for (const fs::directory_entry& stage : fs::directory_iterator(OCTET_ROOT)) {
    if (!stage.path().filename().string().starts_with("stage")) continue;
    for (const Mistake& mistake : read_mistakes(stage)) {
      for (const std::string& rule : mistake.rules) rules.insert(rule);
    }
  }
  for (const std::string& rule : rules)
    EXPECT_NE(lab::find_rule(OCTET_ROOT, rule).text, "") << rule;
}

TEST(Hints, IgnoreTheLockOfAPageThatIsOpenInEmacs) {
  const TemporaryFolder root;
  fs::create_directory(root.path() / "stage1-sums");
  fs::create_symlink("ann@laptop.42", root.path() / "stage1-sums/.#notes.md");
  EXPECT_EQ(lab::find_rule(root.path(), "1a.1").text, "");
}

TEST(Hints, ShowTheBrokenRuleAndThenSentencesWithoutCode) {
  const TemporaryFolder root;
  const fs::path stage = make_stage(root);
  lab::write_with_folders(stage / "lessons/1a-sums/lab.md",
                          "- **1a.1 Carry.** Add [it](x.md)\n  too (§2).\n- **1a.2 Signs.**\n");
  lab::write_with_folders(stage / "lessons/1a-sums/README.md",
                          "## Reading\n\n- Ries, 1522.\n- Others.\n");
  lab::write_with_folders(lab::grader_of(stage) / "sums/mutants.md",
                          "## 1_x\nDrops the carry.\nMust fail: A.One\n```diff\n- secret\n```\n");
  const Texts hints = hints_for(grade_of({violating("A.One", "1a.1")}), stage);
  ASSERT_EQ(hints.size(), 2U);

  EXPECT_TRUE(
      hints[0].ends_with("lessons/1a-sums/lab.md:\n\n- 1a.1 Carry. Add it\n  too (§2).\n\n"
                         "To read more:\n\n- Ries, 1522.\n"))
      << hints[0];
  EXPECT_NE(hints[1].find(":\n\n- Drops the carry.\n\n"), std::string::npos) << hints[1];
}

/// Creates a stage whose lesson 1a has one hint in step 1 and two in step 2.
fs::path make_stage_with_lesson(const TemporaryFolder& root) {
  const fs::path stage = make_stage(root);
  lab::write_with_folders(stage / "lessons/1a-sums/README.md", R"(
### Step 1: Add

**Tests:** `A.One`

<details><summary><b>Hint:</b> Where to start</summary>

Start on the right.

</details>

### Step 2: Carry

**Tests:** `A.Two`

<details><summary><b>Hint 1:</b> Large digits</summary>

What is **5 + 5**?

</details>

<details><summary><b>Hint 2:</b> In detail</summary>

Keep the [carry](carry.md).

</details>
)");
  return stage;
}

TEST(Hints, BeginWithThoseOfTheStepThatFails) {
  const TemporaryFolder root;
  const Texts hints =
      hints_for(grade_of({failed("A.Two", "1a", "")}), make_stage_with_lesson(root));

  ASSERT_EQ(hints.size(), 5U);
  EXPECT_EQ(hints[0],
            "Hint 1 of 5 for part 1a: from step 2 of the lesson, \"Carry\".\n\n"
            "Large digits\n\nWhat is 5 + 5?\n");
  EXPECT_TRUE(hints[1].ends_with("In detail\n\nKeep the carry.\n")) << hints[1];
}

TEST(Hints, RecallTheEarlierStepsAfterAMistake) {
  const TemporaryFolder root;
  const Texts hints =
      hints_for(grade_of({failed("A.Two", "1a", "")}), make_stage_with_lesson(root));

  EXPECT_TRUE(hints.at(2).ends_with(":\n\n- Step 1: Where to start\n")) << hints.at(2);
}

TEST(Hints, ComeOnlyFromTheLessonForUnwrittenCode) {
  const TemporaryFolder root;
  const lab::TestResult unwritten{.name = "A.One", .part = "1a", .missing_code = "sums.cc:3"};
  const Texts hints = hints_for(grade_of({unwritten}), make_stage_with_lesson(root));

  ASSERT_EQ(hints.size(), 1U);
  EXPECT_TRUE(hints[0].ends_with("Start on the right.\n")) << hints[0];
}

TEST(Pages, AreUnwrappedExceptForCode) {
  EXPECT_EQ(lab::Page("a\nb\n\n- c\n  d\n- e\n```\nf\n  g\n```\n").unwrapped(),
            "a b\n\n- c d\n- e\n```\nf\n  g\n```\n");
}

TEST(Hints, QuoteTheRuleOfTheFirstFailure) {
  const TemporaryFolder root;
  const fs::path stage = make_stage(root);
  lab::write_with_folders(stage / "1a-sums.md", "- **1a.1 A.**\n- **1a.2 B.**\n- **1a.3 C.**\n");
  const lab::Grade grade = grade_of({violating("A.One", "1a.3"), violating("A.Two", "1a.1"),
                                     violating("A.Three", "1a.1"), violating("A.Four", "1a.2")});
  EXPECT_TRUE(hints_for(grade, stage).at(0).ends_with("- 1a.1 A.\n- 1a.3 C.\n"));
}

TEST(Hints, AFailedRandomTestJustifiesOnlyGuesses) {
  const TemporaryFolder root;
  const fs::path stage = make_stage(root);
  const char* const test = "A.RandomFaults";
  release_mistakes({{"Waits.", {test}, {}, {"1a.2"}}}, {test}, stage);
  EXPECT_TRUE(hints_for(grade_of({failed(test, "1a", no_leader)}), stage)
                  .at(1)
                  .contains("only guesses:\n\n- Waits."));
}

TEST(Hints, SayHowWellTheKnownMistakesFit) {
  const TemporaryFolder root;
  const fs::path stage = make_stage(root);
  release_mistakes(
      {{"Waits.", {"A.One"}, {{"A.Two", false}}, {"1a.1"}}, {"Counts twice.", {"A.One", "A.Two"}}},
      {"A.One", "A.Two"}, stage);

  const lab::TestResult passed{.name = "A.Two", .part = "1a", .passed = true};
  const auto hint = [&](const std::vector<lab::TestResult>& tests) {
    return hints_for(grade_of(tests), stage).back();
  };

  EXPECT_TRUE(hint({violating("A.One", "1a.1"), passed})
                  .contains("much the same way as your solution:\n\n- Waits.\n\n"));
  EXPECT_TRUE(hint({violating("A.One", "1a.3"), passed})
                  .contains("they are only guesses:\n\n- Waits.\n\n"));
  EXPECT_TRUE(hint({violating("A.One", "1a.3"), violating("A.Two", "1a.3")})
                  .contains("share some of your failures"));
  EXPECT_TRUE(hint({violating("A.Three", "1a.3"), passed}).contains("No known mistake fails like"));
}

TEST(Hints, OnlyGuessIfManyTestsFail) {
  const TemporaryFolder root;
  const fs::path stage = make_stage(root);
  Mistake mistake{.sentence = "Waits.", .must_fail = {}, .rules = {"1a.2"}};
  std::vector<lab::TestResult> tests;
  for (const char letter : std::string("ABCDEFGHIJK")) {
    const std::string name = std::string("A.") + letter;
    mistake.must_fail.insert(name);
    tests.push_back(failed(name.c_str(), "1a", no_leader));
  }

  release_mistakes({mistake}, mistake.must_fail, stage);
  EXPECT_TRUE(hints_for(grade_of(tests), stage).at(1).contains("only guesses:\n\n- Waits."));
}

TEST(Hints, FollowTheLatestGradeEvenOfAProgram) {
  const TemporaryFolder root;
  const lab::Project project(root.path());
  const lab::StageFolder first{.number = 1, .name = "first", .folder = make_stage(root)};
  const lab::StageFolder fourth{.number = 4, .name = "raft", .folder = root.path() / "stage4-raft"};
  EXPECT_FALSE(latest_grade(project, {first, fourth}));

  const lab::SavedGrades saved(project);
  saved.save({.stage = 1});
  const fs::path file = project.state() / program_grade_file;
  lab::write_file(file, nlohmann::json(lab::Grade{.stage = 4}).dump());
  fs::last_write_time(file, saved.saved_at(1).value() + std::chrono::seconds(1));
  EXPECT_EQ(latest_grade(project, {first, fourth}).value().grade.stage, 4);
  EXPECT_EQ(latest_grade(project, {first}).value().grade.stage, 1);

  fs::last_write_time(file, saved.saved_at(1).value() - std::chrono::seconds(1));
  EXPECT_EQ(latest_grade(project, {first, fourth}).value().grade.stage, 1);
}

TEST(Hints, FollowADrillUntilItIsFinished) {
  const TemporaryFolder root;
  const lab::Project project(root.path());
  const lab::StageFolder stage{.number = 1, .name = "first", .folder = make_stage(root)};
  const lab::SavedGrades saved(project);
  saved.save({.stage = 1});

  const fs::path folder = drills_folder(project) / "1a-2";
  fs::create_directories(folder);
  fs::create_directory_symlink(folder, stage.folder / "drill");
  const fs::path file = find_open_drill(project, stage).value().grade_file;
  write_stored_grade(file, grade_of({violating("A.One", "1a.1")}));
  fs::last_write_time(file, saved.saved_at(1).value() + std::chrono::seconds(1));

  EXPECT_EQ(latest_grade(project, {stage}).value().drill, "1a-2");
  EXPECT_EQ(latest_grade(project, {stage}, "1a").value().drill, "1a-2");
  EXPECT_TRUE(latest_grade(project, {stage}, "1b").value().is_of_starter);

  lab::write_file(folder / lab::answer_file, "");
  EXPECT_TRUE(latest_grade(project, {stage}).value().is_of_starter);
}

TEST(Hints, AreNotGivenForAnExam) {
  const TemporaryFolder root;
  const lab::Project project(root.path());
  const lab::StageFolder stage{.number = 1, .name = "first", .folder = make_stage(root)};
  fs::create_directories(drills_folder(project));
  fs::create_directories(root.path() / "bug-1");
  fs::create_directory_symlink(root.path() / "bug-1", stage.folder / "drill");

  EXPECT_FALSE(find_open_drill(project, stage));
}

TEST(Hints, IgnoreAFailureFromBeforeAnEdit) {
  const TemporaryFolder root;
  lab::Grade grade = lab::merged(grade_of({violating("A.One", "1a.1")}),
                                 grade_of({{.name = "A.Two", .part = "1a", .passed = true}}));
  EXPECT_NE(hints_for(grade, make_stage(root)), Texts());

  grade.tests.front().is_outdated = true;
  EXPECT_EQ(hints_for(grade, make_stage(root)), Texts());
  EXPECT_EQ(hints_for(grade, make_stage(root), "1a"), Texts());
}

TEST(Hints, AreAboutTheFirstPartThatFailsInTheLatestRun) {
  const TemporaryFolder root;
  const auto is_about = [&](const lab::Grade& grade, const char* part, const char* test) {
    return hints_for(grade, make_stage(root), part).at(0).contains(test);
  };

  const lab::Grade whole = grade_of({failed("A.One", "1a", ""), failed("B.One", "1b", "")});
  const lab::Grade later = lab::merged(whole, grade_of({failed("B.One", "1b", "")}));
  EXPECT_TRUE(is_about(whole, "", "A.One."));
  EXPECT_TRUE(is_about(later, "", "B.One."));
  EXPECT_TRUE(is_about(later, "1a", "A.One."));
  const lab::TestResult passed{.name = "B.One", .part = "1b", .passed = true};
  EXPECT_EQ(hints_for(lab::merged(whole, grade_of({passed})), make_stage(root)), Texts());
}

TEST(Hints, PointToTheCrashInsteadOfTheRules) {
  const TemporaryFolder root;
  const fs::path stage = make_stage(root);
  lab::write_with_folders(stage / "1a-sums.md", "- **1a.2 Signs.**\n");
  lab::TestResult test =
      failed("A.One", "1a", "node 7 (Adder) threw in its handler of Add{}: map::at");
  test.violation.property = handler_property;

  const auto says = [&](const char* words) {
    return hints_for(grade_of({test}), stage).at(0).contains(words);
  };
  EXPECT_TRUE(says("its handler of Add{}"));
  EXPECT_FALSE(says("Signs"));

  test.trace = Texts{"send() at runtime/node.h:9",
                     "void std::__sort<Sum*>(Sum*, Sum*) at stage1-first/starter/sums.h:8",
                     "add() at stage1-first/starter/sums.cc:3"};
  EXPECT_TRUE(says("stops in add at stage1-first/starter/sums.cc:3"));
}

TEST(Hints, ExplainAFailedAuditWithoutCountingTheWithdrawnTests) {
  const TemporaryFolder root;
  const lab::Grade grade = grade_of({{.name = "A.One", .part = "1a", .fails_audit = true},
                                     {.name = "A.Two", .part = "1a", .is_withdrawn = true}});

  const Texts hints = hints_for(grade, make_stage(root));
  EXPECT_TRUE(hints.at(0).contains("static variables")) << hints.at(0);
  EXPECT_TRUE(hints.at(1).contains("has failed A.One.")) << hints.at(1);
}

TEST(Hints, NeedAFailureOfWrittenCode) {
  const lab::Grade grade = grade_of(
      {{.passed = true}, {.part_state = lab::PartState::broken}, {.missing_code = "sums.cc:3"}});
  EXPECT_EQ(hints_for(grade, "stage"), Texts());
}

TEST(Hints, ComeOneAtATimeAndBeginAgainIfTheyChange) {
  const TemporaryFolder folder;
  const fs::path shown = folder.path() / "shown";
  EXPECT_TRUE(next_hint("a\n", {"one\n", "two\n"}, shown).starts_with("one\n\nFor the next"));
  EXPECT_EQ(next_hint("a\n", {"one\n", "two\n"}, shown), "two\n");
  EXPECT_EQ(next_hint("a\n", {"one\n", "two\n"}, shown), "one\n\ntwo\n");
  EXPECT_TRUE(next_hint("a\n", {"new\n", "two\n"}, shown).starts_with("new\n\nFor the next"));
}

TEST(Hints, BeginAgainWithAnotherFailureOfTheSameTest) {
  const TemporaryFolder root;
  const fs::path stage = make_stage_with_lesson(root);
  lab::TestResult test = violating("A.Two", "1a.1");
  const auto is_first_hint = [&] {
    const lab::Grade grade = nlohmann::json(grade_of({test}));
    return next_hint(failure_key(grade, stage), hints_for(grade, stage), root.path() / "shown")
        .starts_with("Hint 1 of");
  };
  EXPECT_TRUE(is_first_hint());

  test.messages = {"it is wrong at another node"};
  EXPECT_FALSE(is_first_hint());

  test.violation.rule = "1a.2";
  EXPECT_TRUE(is_first_hint());
  test.violation.property = serialize_property;
  EXPECT_TRUE(is_first_hint());
  test.violation.location = "sums_test.cc:12";
  EXPECT_TRUE(is_first_hint());
}

TEST(Hints, BeginAgainIfAnEarlierReleaseRecordedNoFailure) {
  const TemporaryFolder folder;
  const fs::path shown = folder.path() / "shown";
  lab::write_file(shown, "one\n");
  EXPECT_TRUE(next_hint("a\n", {"one\n", "two\n"}, shown).starts_with("one\n\nFor the next"));
}

}  // namespace
}  // namespace octet::hints
