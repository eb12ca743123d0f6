#include "tools/instructor/class/reports/reports.h"

#include <gtest/gtest.h>

#include "tools/instructor/class/reports/class_page.h"
#include "tools/instructor/class/reports/platform_tables.h"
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
  write_pages(all, find_similar_code(all), results);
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

Sheet sample_sheet() {
  return {.columns = {{"hw", 20}, {"quiz", 5}},
          .rows = {{{"bob"}, {"1", "2"}},
                   {{.name = "Ann Lee", .email = "a@x", .canvas_id = "12"}, {"3", "EX"}},
                   {{"cem@x"}, {"5", ""}}}};
}

TEST(Tables, CanvasFindsStudentsByNumberOrLoginAndGetsNoBlankGrade) {
  EXPECT_EQ(canvas_table(sample_sheet()),
            "Student,ID,SIS User ID,SIS Login ID,Section,hw,quiz\n"
            "Points Possible,,,,,20,5\n"
            "bob,,,bob,,1,2\n"
            "Ann Lee,12,,a@x,,3,EX\n");
}

TEST(Tables, MoodleFindsStudentsByAddressOrLoginAndGetsNoBlankGrade) {
  EXPECT_EQ(moodle_table(sample_sheet()),
            "Full name,Email address,Username,ID number,hw,quiz\n"
            "bob,,bob,,1,2\n"
            "Ann Lee,a@x,,,3,-\n");
}

TEST(Tables, GradescopeHasFourColumnsForEachAssignment) {
  const std::string table = gradescope_table(sample_sheet());
  EXPECT_HAS(table, "Email,hw,hw - Max Points,hw - Submission Time,hw - Lateness (H:M:S),quiz,");
  EXPECT_HAS(table, "\ncem@x,,,cem@x,5,20,,00:00:00,,5,,00:00:00,00:00:00\n");
}

TEST(ClassResults, ReportsSeedDependentScores) {
  GradedStudent student{.student = {}, .grades = {scoring(60)}};
  student.grades[0].tests.push_back({.name = "A.Never"});
  student.grades[0].fresh.assign(2, {.score = 40, .failed = {"A.One", "A.Never"}});
  EXPECT_EQ(dependence_on_seed(student),
            "40 to 60 points with 3 seeds; A.One fails with 2 of them");
}

}  // namespace
}  // namespace octet::classroom
