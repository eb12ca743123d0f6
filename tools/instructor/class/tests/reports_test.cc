#include "tools/instructor/class/reports/reports.h"

#include <gtest/gtest.h>

#include "tools/instructor/class/reports/class_page.h"
#include "tools/instructor/class/reports/student_page.h"
#include "tools/instructor/class/reports/tables.h"
#include "tools/instructor/class/tests/fixture.h"

namespace octet::classroom {
namespace {

TEST(ResultsFolder, GradesAreKeyedByFilesAndGraderVersion) {
  const Fixture fixture;
  const ResultsFolder results(fixture.path("results"), fixture.stage(), /*is_sealed=*/true);
  const Attempt attempt{.files = {{source, "// 1"}}};
  results.save(attempt, {}, scoring(7));
  EXPECT_EQ(results.find(attempt, {}).value().score(), 7);
  EXPECT_FALSE(results.find({.files = {{source, "// 2"}}}, {}));
  EXPECT_FALSE(results.find(attempt, {.fresh = 3}));
  EXPECT_FALSE(
      ResultsFolder(fixture.path("results"), fixture.stage(), /*is_sealed=*/true, "new grader")
          .find(attempt, {}));
}

TEST(ResultsFolder, AnUpperBoundServesOnlyToRuleAVersionOut) {
  const Fixture fixture;
  const ResultsFolder results(fixture.path("results"), fixture.stage(), /*is_sealed=*/true);
  const lab::Grade one_failure{.parts = {{"1a", 100, {{"A.One", 1}, {"A.Two", 3}}}},
                               .tests = {{"A.One", "1a", false}}};
  results.save({}, {}, upper_bound_of(one_failure, fixture.stage()));

  EXPECT_EQ(results.find({}, {.rival = Rival{75}}).value().total(), 75);
  EXPECT_FALSE(results.find({}, {.rival = Rival{74}}));
  EXPECT_FALSE(results.find({}, {}));
}

TEST(ResultsFolder, FeedbackOutlivesAnUpdate) {
  const Fixture fixture;
  Attempt attempt{.files = {{source, "// 1"}, {"given.h", "// old"}}, .own = {source}};
  ResultsFolder(fixture.path("results"), fixture.stage(), /*is_sealed=*/true)
      .save(attempt, {.tests = {"A.One"}}, scoring(7));
  const ResultsFolder updated(fixture.path("results"), fixture.stage(), /*is_sealed=*/true,
                              "new grader");
  attempt.files["given.h"] = "// new";
  EXPECT_TRUE(updated.find(attempt, {.tests = {"A.One", "A.New"}}));
  attempt.files[source] = "// 2";
  EXPECT_FALSE(updated.find(attempt, {.tests = {"A.One"}}));
}

TEST(ResultsFolder, OtherFilesAreNotReplaced) {
  const Fixture fixture;
  ResultsFolder(fixture.path("results"), fixture.stage(), /*is_sealed=*/true)
      .save({}, {}, scoring(7));
  EXPECT_THROW(ResultsFolder(fixture.path("results"), {.number = 2, .name = "", .folder = ""},
                             /*is_sealed=*/true),
               lab::Failure);
  write_with_folders(fixture.path("thesis/chapter1.txt"), "x");
  EXPECT_THROW(ResultsFolder(fixture.path("thesis"), fixture.stage(), /*is_sealed=*/true),
               lab::Failure);
}

TEST(Reports, OnlyTheStaffsSheetHasTheAnswers) {
  const Fixture fixture;
  const ResultsFolder results(fixture.path("results"), fixture.stage(), /*is_sealed=*/true);
  Class all{.stage = fixture.stage(), .students = {graded("ann", ""), graded("bob", "")}};
  all.students[0].grades[0].questions = {{"1a", "Why?", "Because.", ""}};
  write_pages(all, results);
  EXPECT_HAS(results.read("oral/ann.html"), "Why?");
  EXPECT_LACKS(results.read("oral/ann.html"), "Because.");
  EXPECT_HAS(results.read("oral/ann.staff.html"), "Because.");
  EXPECT_EQ(results.read("oral/bob.html"), "");
}

TEST(Reports, ACompileErrorIsPrintedOnce) {
  const Fixture fixture;
  GradedStudent ann = graded("ann", "");
  ann.grades[0].problem = "expected a semicolon";
  for (const char* name : {"A.One", "A.Two"}) {
    ann.grades[0].tests.push_back({.name = name,
                                   .part = "1a",
                                   .part_state = lab::PartState::broken,
                                   .messages = {"expected a semicolon"}});
  }
  const std::string page = student_page({.stage = fixture.stage()}, ann);
  EXPECT_HAS(page, "a semicolon");
  EXPECT_EQ(page.find("a semicolon"), page.rfind("a semicolon"));
}

TEST(Reports, AStudentIsSentToTheFirstOpenPart) {
  const Fixture fixture;
  Class all{.stage = fixture.stage(), .students = {graded("ann", ""), graded("bob", "")}};
  all.stage.parts.push_back({.id = "1e", .folder = "", .title = "", .points = 5});
  all.students[0].grades[0] = scoring(5, "1e");
  const std::string page = class_page(all, find_similar_code(all));
  EXPECT_HAS(page, "no one has earned any of the 100 points yet");
  EXPECT_HAS(page, "5 points: 1 has all, 1 has none");
  EXPECT_HAS(page, "missing 105 points in 1a, 1e; should continue with 1a Echo");
}

TEST(Tables, EscapesFormulasInNames) {
  const Fixture fixture;
  const Class all{.stage = fixture.stage(), .students = {graded("=1+1, \"x\"", "")}};
  EXPECT_HAS(results_table(all), "\n\"'=1+1, \"\"x\"\"\",0,0,");
  const Class semicolon{.stage = fixture.stage(), .students = {graded("ann;=1+1", "")}};
  EXPECT_HAS(results_table(semicolon), "\nann;'=1+1,0,0,");
}

TEST(Tables, ReportsChangedScores) {
  const Fixture fixture;
  const Class all{.stage = fixture.stage(), .students = {graded("ann, b", ""), graded("bob", "")}};
  EXPECT_EQ(changed_scores(all, "student,total\n\"ann, b\",7,0\nbob,0,0\n"),
            std::vector<std::string>{"ann, b: 0 points (was 7)"});
}

TEST(Tables, CanvasFindsStudentsByNumberOrLogin) {
  const Fixture fixture;
  fixture.hand_in("leeann_12345_678910_stage1.zip");
  fixture.hand_in("odan_LATE_12346_678911_stage1-2.zip");
  fixture.hand_in("bob/codec.cc");
  Sheet sheet{.columns = {{"Stage 1: x", 100}}};
  for (const Student& student : fixture.read()) sheet.rows[student.name] = {"0"};
  EXPECT_EQ(canvas_table(sheet),
            "Student,ID,SIS User ID,SIS Login ID,Section,Stage 1: x\n"
            "Points Possible,,,,,100\n"
            "bob,,,bob,,0\n"
            "leeann,12345,,,,0\n"
            "odan,12346,,,,0\n");
}

TEST(Tables, MoodleFindsStudentsByNumber) {
  const Sheet sheet{.rows = {{"Ann Lee (17)", {"0"}}, {"bob@example.org", {"0"}}},
                    .is_worksheet = true};
  EXPECT_EQ(moodle_table(sheet),
            "Identifier,Full name,Email address,Grade,Last modified (grade)\n"
            "Participant 17,Ann Lee,,0,\n"
            ",bob@example.org,bob@example.org,0,\n");
}

TEST(Roster, ReportsSeedDependentScores) {
  GradedStudent student{.student = {}, .grades = {scoring(60)}};
  student.grades[0].tests.push_back({.name = "A.Never"});
  student.grades[0].fresh.assign(2, {.score = 40, .failed = {"A.One", "A.Never"}});
  EXPECT_EQ(dependence_on_seed(student),
            "40 to 60 points with 3 seeds; A.One fails with 2 of them");
}

}  // namespace
}  // namespace octet::classroom
