#include "tools/instructor/class/tests/term_test.h"

#include <gtest/gtest.h>

#include "tools/instructor/class/grading/grader_version.h"
#include "tools/instructor/class/grading/results_folder.h"

namespace octet::classroom {
namespace {

constexpr auto course_file = R"(start: 2027-02-01
late: {max_days: 3, free_days: 2, penalty: 10}
teams: [[ann, bob]]
assignments:
  - {name: echo, parts: [1a], due: 2027-02-07, weight: 20}
  - name: store
    parts: [1b]
    due: 2027-02-14
    weight: 30
    extensions: {dan: 2027-02-20}
  - name: clocks
    parts: [2]
    due: 2027-02-21
    weight: 50
    corrections:
      eva: {points: 95, reason: One semicolon was missing.}
)";

TEST_F(TermTest, TheTotalsAreThoseInTheComments) {
  write_with_folders(path("course.yaml"), course_file);
  push("ann", 6, "1a", 40);
  push("ann", 9, "1b", 45);  // after echo's deadline, but uses no late days
  push("ann", 20, "2a", 80);

  push("cem", 7, "1a", 10);
  push("cem", 8, "1a", 30);  // one day late: a free day would gain 1.5% here,
  const std::string late = push("cem", 17, "1b", 60);  // but 3% on these three late days
  push("cem", 21, "2a", 70);
  push("cem", 22, "2a", 75);  // worth only 2.5% with a free day, so 70 counts

  push("dan", 11, "1a", 40);   // four days late: 0 points
  push("dan", 20, "1b", 54);   // within the extension
  push("dan", 23, "2a", 100);  // two days late, both free

  push("eva", 7, "1a", 20);
  push("eva", 14, "1b", 30);
  push("eva", 21, "2a", 5);  // corrected to 95

  close_on(28);
  EXPECT_HAS(read("gradebook.csv"), "\ncem,30,75,1,echo is provisional\n");
  for (const char* name : {"clocks", "store", "clocks"}) close_on(28, name);

  // The total is 20 * echo / 40 + 30 * store / 60 + 50 * clocks / 100.
  EXPECT_EQ(read("gradebook.csv"),
            "student,echo,store,clocks,weighted total,free late days left,status\n"
            "ann,40,45,80,82.5,2,final\n"  // 20 + 22.5 + 40
            "bob,40,45,80,82.5,2,final\n"
            "cem,27,54,70,75.5,0,final\n"    // 13.5 + 27 + 35
            "dan,0,54,100,77,0,final\n"      // 0 + 27 + 50
            "eva,20,30,95,72.5,2,final\n");  // 10 + 15 + 47.5
  const std::pair<const char*, std::string> expected[] = {
      {"canvas.csv",
       "Section,echo,store,clocks\nPoints Possible,,,,,40,60,100\nann,,,ann,,40,45,80\n"},
      {"moodle.csv", "number,echo,store,clocks\nann,,ann,,40,45,80\n"},
      {"reasons.csv", "\ncem,store,54,60,30,60," + late + ",store/grades/stage1-seed1-"},
      {"reasons.csv", "3 days late (2 free): 10% penalty"},
      {"clocks/students/cem.html", "<td>store<td>2 free days<td class='number'>54 of 60 points"},
      {"reasons.csv", "One semicolon was missing.; see "},
      {"reasons.csv", "course.yaml:16"},
      {"clocks/students/cem.html", "Your grade is final at 70 points: on time"}};
  for (const auto& [file, text] : expected) EXPECT_HAS(read(file), text);

  EXPECT_LACKS(read("clocks/students/eva.html"), "course.yaml");

  enrolls_unknown = false;
  std::string misspelled = course_file;
  write_with_folders(path("course.yaml"), misspelled.replace(misspelled.find("eva"), 3, "eve"));
  EXPECT_THROW(grade(job_on(28, "clocks")), lab::Failure);
}

TEST_F(TermTest, EveryGradeWithPointsIsExported) {
  set_course("due: 2027-02-07, teams: [[Cem, dan]], extensions: {DAN: 2027-02-20}");
  push("ann", 6, "1a", 40);
  push("bob", 6, "1a", 10);
  push("cem", 6, "1a", 0);
  EXPECT_HAS(grade_on(8), "echo is pending (extension until 2027-02-20");
  EXPECT_HAS(read("gradebook.csv"), "\nbob,10,25,0,echo is provisional\ncem,,,0,echo is pending\n");
  EXPECT_TRUE(read("canvas.csv").ends_with(",40\nann,,,ann,,40\nbob,,,bob,,10\n"))
      << read("canvas.csv");
  EXPECT_HAS(read("echo/results.csv"), "\ncem,,,,");
  EXPECT_LACKS(read("echo/students/cem.html"), "points");
  EXPECT_LACKS(read("echo/class.html"), "Who needs help");
}

TEST_F(TermTest, AMovedDeadlineMakesGradesStale) {
  push("ann", 12, "1a", 30);
  grade_on(20);
  set_course("due: 2027-02-13");
  EXPECT_HAS(grade_on(20, "store"), "grade echo again): ann");
  EXPECT_HAS(read("gradebook.csv"), "\nann,,");
  grade_on(20);
  EXPECT_HAS(read("gradebook.csv"), "\nann,30,");
}

TEST_F(TermTest, ASnapshotForAnyAssignmentExposesBackdating) {
  push("ann", 6, "1a", 10);
  Job snapshot = job_on(8, "store");
  snapshot.snapshot_only = true;
  grade_class(project(), snapshot);

  push("ann", 6, "1a", 40);
  EXPECT_HAS(grade_on(20), "may be backdated");
  EXPECT_HAS(read("gradebook.csv"), "\nann,10,25,0,echo is provisional");
}

TEST_F(TermTest, AGradeOutlivesItsHistoryAndItsRepository) {
  push("ann", 5, "1a", 30);
  grade_on(6);

  push("ann", 19, "1a", 30, /*amends=*/true);
  EXPECT_HAS(grade_on(20), "the history was rewritten");

  fs::remove_all(path("ann"));
  EXPECT_HAS(grade_on(21), "not fetched");
  EXPECT_HAS(read("gradebook.csv"), "\nann,30,75,0,provisional\n");
}

TEST_F(TermTest, NoResultIsPending) {
  push("ann", 6, "1a", 30);
  listed.insert("unreachable");
  EXPECT_THROW(snapshot_on(19), lab::NoResult);
  EXPECT_THROW(grade_class(project(), job_on(20)), lab::NoResult);
  EXPECT_HAS(read("gradebook.csv"), "\nann,,,0,echo is pending\nunreachable,,,0,echo is pending\n");
}

TEST_F(TermTest, StudentsJoinAndLeave) {
  for (const char* name : {"ann", "bob"}) push(name, 6, "1a", 20);
  close_on(20);

  listed = {};
  push("007", 6, "1b", 30);
  set_course("due: 2027-02-07", "dropped: [ann]");
  close_on(20, "store");
  EXPECT_HAS(read("gradebook.csv"), "\n007,,30,,0,echo is pending\nbob,20,0,25,0,final\n");
}

TEST_F(TermTest, ALateUploadDoesNotPenalizeOnTimeWork) {
  push("ann", 6, "1a", 30);
  solve("mail/bob", "1a", 30);
  close_on(20);

  for (const char* folder : {"mail/ann", "mail/bob", "mail/cem"}) solve(folder, "1a", 35);
  set_course("due: 2027-02-07, corrections: {ann: &x {late_days: 2, reason: x}, bob: *x, cem: *x}");
  close_on(20);
  EXPECT_HAS(read("gradebook.csv"),
             "\nann,30,75,0,provisional\nbob,30,75,0,provisional\ncem,28,70,0,provisional\n");
}

TEST_F(TermTest, WorkThatCanvasMarksAsLateNeedsACorrection) {
  solve("work", "1a", 40);
  fs::create_directories(path("mail"));
  for (const char* file : {"mail/ann_LATE_11_901_x.tar", "mail/ann_12_902_x.tar"})
    lab::must_run({"tar", "-C", path("work"), "-cf", path(file), "."});
  EXPECT_HAS(close_on(20), "  ann (11)\n    Canvas marks it as late; add a correction");

  set_course("due: 2027-02-07, corrections: {ann (11): {late_days: 1, reason: x}}");
  close_on(20);
  EXPECT_HAS(read("canvas.csv"), "\nann,11,,,,36\nann,12,,,,40\n");
}

TEST_F(TermTest, AGroupOnGradescopeSharesItsExtension) {
  solve("mail/submission_1", "1a", 40);
  write_with_folders(path("mail/submission_metadata.yml"), R"(submission_1:
  :submitters: [{":name": A, ":email": a@x}, {":name": B, ":email": b@x}]
  :created_at: 2027-02-10 23:30:00 Z)");

  set_course("due: 2027-02-07, extensions: {B (b@x): 2027-02-10}", "timezone: Europe/Berlin");
  export_on(20);
  EXPECT_HAS(close_on(20), "has the same commit or upload as B (b@x)");
  EXPECT_HAS(read("gradebook.csv"), "\nA (a@x),36,90,0,provisional\n");
}

TEST_F(TermTest, AnOldExportMakesNothingFinal) {
  solve("mail/submission_1", "1a", 30);
  write_with_folders(path("mail/submission_metadata.yml"), R"(submission_1:
  :submitters: [{":name": A, ":email": a@x}]
  :created_at: 2027-02-06 12:00:00 Z)");
  export_on(9);
  grade_on(20);
  EXPECT_HAS(read("gradebook.csv"), "echo is provisional");
}

TEST_F(TermTest, ASecondLateFolderIsReported) {
  set_course("due: 2027-02-07, corrections: {ann: {late_days: 2, reason: x}}");
  solve("mail/ann", "1a", 40);
  grade_on(20);
  solve("mail/ann", "1a", 39);
  EXPECT_HAS(accept(job_on(21)), "several undated submissions");
}

TEST_F(TermTest, WorkThatMissedTheClassRunCountsOnlyIfAccepted) {
  push("ann", 6, "1a", 40);
  push("cem", 6, "1a", 10);
  EXPECT_HAS(close_on(12), "  ann (40), cem (10)\n    the commit counts as of its own date");

  const std::string hash = push("bob", 6, "1a", 40);
  solve("mail/cem", "1a", 40);
  const std::string warnings = grade_on(20);
  EXPECT_HAS(warnings, "  bob (0)\n    " + hash.substr(0, 10) + " claims 40 points");
  EXPECT_HAS(warnings, "12 days after the deadline; it counts only if you add accepted: [" + hash);

  set_course("due: 2027-02-07, corrections: {cem: {late_days: 0, reason: x}}, accepted: [" + hash +
             "]");
  grade_on(21);
  EXPECT_HAS(read("gradebook.csv"),
             "\nbob,40,100,0,provisional\ncem,10,25,0,echo is provisional\n");
  EXPECT_HAS(read("reasons.csv"), "on time; the staff accepted the date of " + hash.substr(0, 10));
}

TEST_F(TermTest, AllSpellingsOfANameShareARow) {
  for (const char* name : {"mail/GÜL", "mail/gül", "mail/Lee (a@x)", "mail/Li (A@x)"}) {
    fs::remove_all(path("mail"));
    solve(name, "1a", 20);
    close_on(20);
  }
  EXPECT_TRUE(read("gradebook.csv")
                  .ends_with("status\nGÜL,20,50,0,provisional\nLee (a@x),20,50,0,provisional\n"));
}

TEST_F(TermTest, ReportsWithholdHiddenTestsUntilTheLastLateDay) {
  set_course("due: 2027-02-07, extensions: {bob: 2027-02-20}");
  push("ann", 6, "1a", 30);
  for (const int day : {23, 24}) {
    Job hiding = job_on(day);
    hiding.tests.hidden = {"A.Hidden"};
    grade(hiding);
    EXPECT_EQ(read("echo/students/ann.html").find("A.Hidden") == std::string::npos, day == 23);
  }
}

TEST_F(TermTest, AReportThatLosesItsFeedbackIsKept) {
  push("ann", 6, "1a", 30);
  Job hiding = job_on(8);
  hiding.tests.visible = {"A.Visible"};
  hiding.tests.hidden = {"A.Hidden"};

  const ResultsFolder results(hiding.out(), hiding.assignment.stage, /*is_sealed=*/false);
  const Attempt attempt = read_folder(project().stage("1"), path("ann"));
  const GradingOptions visible{.tests = hiding.tests.visible};
  results.save(attempt, visible, scoring(30, "1a"));

  grade(hiding);
  const std::string report = read("echo/students/ann.html");

  fs::remove(results.path() / results.name_of(attempt, visible));
  grade(hiding);
  grade(hiding);  // must not overwrite the copy
  EXPECT_EQ(read("echo/earlier-reports/ann.html"), report);
}

TEST_F(TermTest, HandingInAClassmatesRepositoryMakesNoTeam) {
  set_course("due: 2027-02-07, corrections: {eve: {points: 0, reason: Misconduct}}");
  push("ann", 6, "1a", 40);

  const Job both = job_on(20);
  write_with_folders(path("list"), fmt::format("ann {0}\neve {0}\n", path("ann").string()));

  close(both);
  EXPECT_HAS(read("gradebook.csv"), "\nann,40,100,0,provisional\neve,0,0,0,provisional\n");
  EXPECT_LACKS(read("echo/students/ann.html"), "Misconduct");
}

TEST_F(TermTest, ACompileErrorInAnUnassignedPartIsNoFinalZero) {
  const Job echo = job(job_on(20).course, "echo", {"ann", "bob"}, noon(20));
  const lab::StageFolder& stage = echo.assignment.stage;
  const ResultsFolder results(echo.out(), stage, /*is_sealed=*/false,
                              grader_version(project(), stage));

  for (const std::string name : {"ann", "bob"}) {
    const std::string part = name == "ann" ? "1a" : "1b";
    push(name.c_str(), 6, part.c_str(), 1);
    results.save(read_folder(project().stage("1"), path(name)), {},
                 {{}, {.problem = "x", .has_compile_error = true, .broken_folder = part}});
  }

  grade_class(project(), echo);
  EXPECT_HAS(read("gradebook.csv"), "\nann,0,0,0,provisional\nbob,,,0,echo is pending\n");
  EXPECT_HAS(read("reasons.csv"), "may belong to another assignment");
}

TEST_F(TermTest, ACorrectionAlwaysReachesItsStudent) {
  set_course(
      "due: 2027-02-07, teams: [[ann, cem]], corrections: {ann: {points: 30, reason: x}, "
      "cem: {points: 0, reason: x}, dan: {points: 20, reason: x}}");
  push("ann", 6, "1a", 10);
  listed.insert("dan");  // whose repository does not exist
  EXPECT_HAS(grade_on(20), "the correction gives 0 points, but the tests give 10: cem");
  EXPECT_HAS(read("gradebook.csv"),
             "\nann,30,75,0,provisional\ncem,0,0,0,provisional\ndan,20,50,0,provisional\n");
}

TEST_F(TermTest, TheCodeThatCountsIsExamined) {
  write_with_folders(path("ann/stage1-x/starter/1a/more.cc"), "int child = fork();\n");
  push("ann", 7, "1a", 40);
  fs::remove(path("ann/stage1-x/starter/1a/more.cc"));
  push("ann", 8, "1a", 5);
  grade_on(20);
  listed = {};  // Ann now appears only in the records
  push("cem", 7, "1a", 10);
  grade_on(20);

  EXPECT_HAS(read("echo/class.html"), "more.cc:1");
}

TEST_F(TermTest, NeitherAnotherGradebookNorDamagedRecordsAreReplaced) {
  push("ann", 6, "1a", 10);
  for (const char* file : {"gradebook.csv", "_records/records.json"}) {
    write_with_folders(path("results") / file, "mine");
    EXPECT_THROW(grade(job_on(20)), lab::Failure);
    EXPECT_EQ(read(file), "mine");
    write_with_folders(path("results/reasons.csv"), "");
  }
}

}  // namespace
}  // namespace octet::classroom
