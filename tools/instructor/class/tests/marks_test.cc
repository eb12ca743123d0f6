#include <gtest/gtest.h>

#include <atomic>

#include "tools/instructor/class/marks/by_hand.h"
#include "tools/instructor/class/marks/exam_run.h"
#include "tools/instructor/class/tests/term.h"
#include "tools/instructor/exam/dealt.h"

namespace octet::classroom {
namespace {

struct Entering {
  const char* assignment = "report";
  bool regrade = false;
  bool closes = false;
};

/// A term in which Ann, Bob and Cem have full marks in the only lab.
class MarkedTerm : public testing::Test, public Term {
 protected:
  MarkedTerm() {
    write_with_folders(path("course.yaml"), R"(start: 2027-02-01
late: {max_days: 3, free_days: 1, penalty: 10}
teams: [[ann, bob]]
assignments:
  - {name: echo, parts: [1a], due: 2027-02-07, weight: 1}
  - {name: midterm, exam: key.yaml, due: 2027-02-10, weight: 1, extensions: {cem: 2027-02-25}}
  - {name: report, points: 12, due: 2027-02-14, weight: 1, teams: [[ann, bob]]}
  - {name: oral, points: 12, due: 2027-02-14, weight: 1})");
    for (const char* student : {"ann", "cem"}) {
      solve(student, "1a", 40);
      commit(student, noon(6));
    }
    close(job(course(), "echo", {"ann", "cem"}, noon(20)));
    enrolls_unknown = false;
  }

  plan::Course course() const { return plan::read_course(path("course.yaml"), project().stages()); }

  Job job_with(const char* name, const char* file) const {
    Job marking = job(course(), name, {}, noon(20));
    marking.sources = {path(file)};
    return marking;
  }

  /// Enters scores, and returns the error message if there is one.
  std::string enter(const std::string& table, const Entering& how = {}) const {
    write_with_folders(path("scores.csv"), table);
    Job marking = job_with(how.assignment, "scores.csv");
    marking.regrade = how.regrade;
    marking.closes = how.closes;
    return error_of<lab::Failure>([&] { grade_by_hand(project(), marking); });
  }

  /// Adds a student to the exam's key, and hands in her three folders.
  void take_exam(const std::string& student, const std::vector<std::string>& repairs) {
    write_with_folders(path("dealt/1a/1a.cc"), "dealt");
    write_with_folders(path("dealt/incident.yaml"), "part: 1a");
    const std::string bug =
        fmt::format("{{part: 1a, dealt: {}, incident: {}}}", exam::digest_of_bug(path("dealt")),
                    exam::digest_of_incident(path("dealt")));
    key_ += fmt::format("{0}: {{bug-1: {1}, bug-2: {1}, bug-3: {1}}}\n", student, bug);
    write_with_folders(path("key.yaml"), key_);
    for (std::size_t i = 0; i < repairs.size(); ++i)
      write_with_folders(path("exam") / student / fmt::format("bug-{}/1a/1a.cc", i + 1),
                         repairs[i]);
  }

  /// Grades the exam with a fake grader, and returns how often it ran. The answer "fixed" passes.
  /// Given `has_faults`, the answer "fault" simulates a full disk.
  int grade_midterm(bool has_faults = false) const {
    std::atomic<int> runs = 0;
    Job midterm = job_with("midterm", "exam");
    midterm.grader = [&](const Attempt& attempt, const GradingOptions&) {
      ++runs;
      const std::string& repair = attempt.files.at("1a/1a.cc");
      if (repair == "fault" && has_faults) throw lab::NoResult("the disk is full");
      AttemptResults grade = scoring(40);
      grade.tests.front().passed = repair == "fixed";
      return grade;
    };
    grade_exam(project(), midterm);
    return runs;
  }

 private:
  std::string key_;
};

TEST_F(MarkedTerm, ScoresByHandFollowTheRulesOfLabs) {
  ASSERT_EQ(enter("\xef\xbb\xbfStudent,Points,Late days,Comment\r\nANN,10,3,\"Clear, but "
                  "\"\"why\"\"?\"\r\ncem,,,\r\n"),
            "");

  EXPECT_HAS(read("gradebook.csv"),
             "\nann,40,8,83.33,0,report is provisional\nbob,40,8,83.33,0,report is provisional\n"
             "cem,40,,,1,report is pending\n");
  EXPECT_HAS(read("reasons.csv"), "3 days late (1 free): 20% penalty; team of ann and bob");
  EXPECT_HAS(read("report/students/bob.html"), "Clear, but");
  EXPECT_HAS(read("canvas.csv"), "Points Possible,,,,,40,12\n");
}

TEST_F(MarkedTerm, ALaterFileReplacesOnlyItsOwnScores) {
  enter("student,points\nann,10\ncem,7\n");
  EXPECT_HAS(enter("student,points\ncem,9\nann,\n"), "cem already has 7 points");
  EXPECT_EQ(enter("student,points\ncem,9\nann,\n", {.regrade = true}), "");
  EXPECT_HAS(read("gradebook.csv"),
             "\nbob,40,10,91.67,1,provisional\ncem,40,9,87.5,1,provisional\n");
}

TEST_F(MarkedTerm, TheTermsTeamsDoNotShareAnOralCheck) {
  enter("student,points\nann,11\n", {.assignment = "oral"});
  EXPECT_HAS(read("gradebook.csv"), "\nbob,40,,,1,oral is pending\n");
}

TEST_F(MarkedTerm, AWrongLineChangesNothing) {
  enter("student,points\nann,10\n");
  const std::string before = read("reasons.csv") + read("_records/marks/report.json");

  const std::pair<std::string, std::string> cases[] = {
      {"cen,5,", "scores.csv:3: no student matches \"cen\""},
      {"cem,12.5,", "from 0 to 12"},
      {"cem,-1,", "from 0 to 12"},
      {"cem,nan,", "from 0 to 12"},
      {"cem,5 or 6,", "from 0 to 12"},
      {"cem,5,0.5", "late_days must be a whole number"},
      {"cem,5,0,x", "4 cells for 3 columns"},
      {"cem,\"5", "never closed"},
      {"Ann,3,", "ann already has a score"}};
  for (const auto& [line, message] : cases) {
    EXPECT_HAS(enter("student,points,late_days\nann,10,\n" + line), message);
    EXPECT_EQ(read("reasons.csv") + read("_records/marks/report.json"), before) << line;
  }
  EXPECT_HAS(enter("student,points,comment\ncem,10,5\n"), "rather than 9,5");
  EXPECT_HAS(enter("student,score\nann,2\n"), "no line names the columns");
}

TEST_F(MarkedTerm, ScoresAreReadAsSpreadsheetsSaveThem) {
  for (const char* const table :
       {"student;points;comment\r\nann;7,5;Très bien\r\n",
        "student\tpoints\tcomment\nann\t7.5\tTrès bien\n",
        "student,points,comment\rann,\"7,5\",Tr\xe8s bien\r",
        "sep=;\nOral check;;\n;;\nStudent;Points;Comment;\nann;7.50;Très bien;"}) {
    fs::remove(path("results/_records/marks/oral.json"));
    EXPECT_EQ(enter(table, {.assignment = "oral"}), "");
    EXPECT_HAS(read("reasons.csv"), "\nann,oral,7.5,12,1,7.5,,,on time; Très bien,final\n");
  }
}

TEST_F(MarkedTerm, ThePlatformsExportsAreTablesOfScores) {
  const char* const canvas =
      "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (7001),oral (7002),Current Score\n"
      ",,,,,Manual Posting,Manual Posting,\n"
      "    Points Possible,,,,,5.00,12.00,(read only)\n"
      "\"Lee, Ann\",501,S1,ann,A,4.00,7.50,80\n"
      "\"Ray, Bob\",502,S2,bob,A,5.00,,90\n"
      "\"Student, Test\",599,,8c2f,A,1.00,1.00,9\n";
  const char* const moodle =
      "First name,Last name,Username,Email address,Assignment: oral (Real),Course total (Real)\n"
      "Ann,Lee,ann,a@x,7.50,80\nBob,Ray,bob,b@x,-,-\n";
  const char* const gradescope =
      "First Name,Last Name,SID,Email,Total Score,Max Points,Status,Lateness (H:M:S)\n"
      "Ann,Lee,ann,a@x,7.5,12.0,Graded,00:00:00\nBob,Ray,bob,b@x,,12.0,Missing\n";

  for (const char* const table : {canvas, moodle, gradescope}) {
    fs::remove(path("results/_records/marks/oral.json"));
    EXPECT_EQ(enter(table, {.assignment = "oral"}), "");
    EXPECT_HAS(read("gradebook.csv"),
               "\nann,40,7.5,81.25,1,provisional\nbob,40,,,1,oral is pending\n");
  }
}

TEST_F(MarkedTerm, WhatWeDoNotUnderstandKeepsAScoreFromBecomingFinal) {
  const std::pair<const char*, const char*> cases[] = {
      {"Name,Points,Days late,Comment\ncem,12,3\nTotal,12", "9.6,12,1,12,,,3 days late"},
      {"Name,Points,Delay\ncem,12,3", "not graded: the column Delay,provisional"},
      {"Name,Points,Late?\ncem,12,yes", "not graded: the column Late?,provisional"},
      {"Name,Points,Minus\ncem,12,20%", "not graded: the column Minus,provisional"},
      {"Name,Points,Excused\ncem,0,yes", "not graded: the column Excused"},
      {"Name,Points,Reader\ncem,12,Kim", "on time,final"},
      {"Name,oral (Real)\ncem,12", "on time,final"},
      {"Name,Total Score,Status\ncem,5,Ungraded", "import the scores again\",pending"},
      {"Name,Points,Status\ncem,5,Disputed", "not graded: the status Disputed,provisional"},
      {"Name,Points\ncem,EX", "cem,oral,excused,"}};
  for (const auto& [table, reason] : cases) {
    for (const char* const file : {"marks/oral.json", "published.json"})
      fs::remove(path("results/_records") / file);
    EXPECT_EQ(enter(table, {.assignment = "oral"}), "");
    EXPECT_HAS(read("reasons.csv"), reason);
  }
}

TEST_F(MarkedTerm, AnExportsMaximumAndLatenessCount) {
  const std::string titles = "Name,oral,oral - Max Points,oral - Lateness (H:M:S)\n";
  EXPECT_HAS(enter(titles + "cem,10,100,00:00:00\n", {.assignment = "oral"}), "out of 100");

  enter(titles + "cem,10,12,24:00:01\n", {.assignment = "oral"});
  EXPECT_HAS(read("reasons.csv"), "2 days late (1 free)");
}

TEST_F(MarkedTerm, AMissingScoreBecomesZeroOnlyByClosing) {
  enter("student,points\nann,11\n", {.assignment = "oral"});
  EXPECT_HAS(read("oral/class.html"), "no score has been recorded");

  enter("student,points\nann,11\ncem,6\n", {.assignment = "oral", .closes = true});
  EXPECT_HAS(read("gradebook.csv"), "\nbob,40,0,50,1,provisional\ncem,40,6,75,1,provisional\n");
}

TEST_F(MarkedTerm, EachFixedBugEarnsAPointForItsStudentAlone) {
  take_exam("ann", {"fixed", "broken", "fixed"});
  take_exam("bob", {"fixed", "broken", "broken"});
  take_exam("cem", {});

  grade_midterm();
  EXPECT_HAS(read("gradebook.csv"),
             "\nann,40,2,83.33,1,provisional\nbob,40,1,66.67,1,provisional\ncem,40,,,1,midterm is "
             "pending\n");
  EXPECT_HAS(read("midterm/students/ann.html"), "bug-2 in 1a is not fixed (A.One fails)");
  EXPECT_HAS(read("midterm/exam.csv"), "\ncem,bug-2,1a,no result,");
}

TEST_F(MarkedTerm, AnExamThatWasOnlyPartlyCollectedIsPending) {
  take_exam("ann", {"fixed"});
  EXPECT_THROW(grade_midterm(), lab::NoResult);
  EXPECT_HAS(read("gradebook.csv"), "\nann,40,,,1,midterm is pending\n");
}

TEST_F(MarkedTerm, FoldersThatAreAsDealtNeitherScoreZeroNorReplaceAResult) {
  take_exam("ann", {"fixed", "dealt", "dealt"});
  take_exam("bob", {"dealt", "dealt", "dealt"});
  grade_midterm();

  write_with_folders(path("exam/ann/bug-1/1a/1a.cc"), "dealt");
  grade_midterm();
  EXPECT_HAS(read("gradebook.csv"),
             "\nann,40,1,66.67,1,provisional\nbob,40,,,1,midterm is pending\n");
}

TEST_F(MarkedTerm, WithoutDigestsOnlyAFixedBugShowsThatAnExamWasCollected) {
  take_exam("ann", {"dealt", "dealt", "fixed"});
  take_exam("bob", {"dealt", "dealt", "dealt"});
  const std::string bugs = "{bug-1: {part: 1a}, bug-2: {part: 1a}, bug-3: {part: 1a}}";
  write_with_folders(path("key.yaml"), fmt::format("ann: {0}\nbob: {0}\n", bugs));

  for (const bool is_first_run : {true, false}) {
    EXPECT_EQ(grade_midterm() > 0, is_first_run);
    EXPECT_HAS(read("gradebook.csv"),
               "\nann,40,1,66.67,1,provisional\nbob,40,,,1,midterm is pending\n");
  }
}

TEST_F(MarkedTerm, TheFolderOfAnotherBugHasNoResult) {
  for (const char* student : {"ann", "bob"}) take_exam(student, {"fixed", "fixed", "broken"});
  write_with_folders(path("exam/ann/bug-3/incident.yaml"), "part: 1a");
  write_with_folders(path("exam/bob/bug-3/incident.yaml"), "part: 1b");

  EXPECT_THROW(grade_midterm(), lab::NoResult);
  EXPECT_HAS(read("gradebook.csv"),
             "\nann,40,2,83.33,1,provisional\nbob,40,,,1,midterm is pending\n");
  EXPECT_HAS(read("reasons.csv"), "describes another bug");
}

TEST_F(MarkedTerm, AZeroIsPendingUntilTheMakeupDate) {
  take_exam("cem", {"broken", "broken", "broken"});
  grade_midterm();
  EXPECT_HAS(read("reasons.csv"), "extension until 2027-02-25");
  EXPECT_HAS(read("gradebook.csv"), "\ncem,40,,,1,midterm is pending\n");
}

TEST_F(MarkedTerm, AnExamResumesAfterAMachineFault) {
  take_exam("ann", {"fixed", "fault", "broken"});
  EXPECT_THROW(grade_midterm(/*has_faults=*/true), lab::NoResult);
  EXPECT_HAS(read("gradebook.csv"), "\nann,40,,,1,midterm is pending\n");

  EXPECT_EQ(grade_midterm(), 1);
  EXPECT_HAS(read("gradebook.csv"), "\nann,40,1,66.67,1,provisional\n");
}

TEST_F(MarkedTerm, IdenticalRepairsAreGradedOnce) {
  take_exam("ann", {"fixed", "broken", "fixed"});
  EXPECT_EQ(grade_midterm(), 2);
}

TEST_F(MarkedTerm, AnUnknownNameInAnExamChangesNothing) {
  take_exam("anne", {"fixed"});
  EXPECT_HAS(error_of<lab::Failure>([&] { grade_midterm(); }), "no student matches \"anne\"");
  EXPECT_FALSE(fs::exists(path("results/midterm")));
}

}  // namespace
}  // namespace octet::classroom
