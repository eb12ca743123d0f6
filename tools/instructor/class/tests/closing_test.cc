#include <gtest/gtest.h>

#include "tools/instructor/class/tests/term_test.h"

namespace octet::classroom {
namespace {

/// The deadline of echo is at noon on February 8 in UTC, and its late days end three days later.
using Closing = TermTest;

TEST_F(Closing, AnOrdinaryClassWithSnapshotsNeedsNone) {
  push("ann", 6, "1a", 40);
  push("bob", 6, "1a", 20);
  push("bob", 7, "1b", 5);
  snapshot_on(8);

  EXPECT_LACKS(grade_on(12), "wait for you");
  EXPECT_EQ(echo_of("ann"), "40 final");
  EXPECT_EQ(echo_of("bob"), "20 final");
  EXPECT_HAS(read("echo/class.html"), "No grade waits for you");
}

TEST_F(Closing, ADateThatNobodyHasSeenIsNotFinal) {
  push("ann", 6, "1a", 40);
  EXPECT_HAS(grade_on(20), "  ann (40)\n    the commit counts as of its own date");
  EXPECT_EQ(echo_of("ann"), "40 provisional");

  close_on(21);
  EXPECT_EQ(echo_of("ann"), "40 final");
  EXPECT_HAS(read("echo/students/ann.html"), "confirmed by the staff on 2027-02-21");
}

TEST_F(Closing, AnAmendedCommitStandsOut) {
  push("bob", 6, "1a", 40);
  push("ann", 6, "1a", 40);
  lab::must_run({"env", "GIT_COMMITTER_DATE=2027-02-19T12:00Z", "git", "-C", path("ann"), "-c",
                 "user.name=x", "-c", "user.email=x@y", "commit", "--amend", "--no-edit"});

  const std::string list = grade_on(20);
  EXPECT_HAS(list, "was amended or rebased 2027-02-19");
  EXPECT_HAS(list, "  bob (40)\n");
}

TEST_F(Closing, ConfirmsNothingThatWasNotShown) {
  push("ann", 6, "1a", 40);
  Job closing = job_on(20);
  closing.closes = true;
  grade(closing);
  EXPECT_EQ(echo_of("ann"), "40 provisional");

  push("bob", 6, "1a", 40);
  closing = job_on(20);
  closing.closes = true;
  grade(closing);
  EXPECT_EQ(echo_of("ann"), "40 final");
  EXPECT_EQ(echo_of("bob"), "40 provisional");
}

TEST_F(Closing, LeavesARunningExtensionOpen) {
  set_course("due: 2027-02-07, extensions: {bob: 2027-02-25}");
  for (const char* name : {"ann", "bob"}) push(name, 6, "1a", 0);
  close_on(20);
  EXPECT_EQ(echo_of("ann"), "0 final");
  EXPECT_EQ(echo_of("bob"), "pending");
}

TEST_F(Closing, AnAbsentStudentIsPendingHoweverManyOthersAreThere) {
  for (const char* folder : {"mail/ann", "mail/bob", "mail/cem"}) solve(folder, "1b", 60);
  grade_on(20, "store");

  fs::remove_all(path("mail"));
  for (const char* folder : {"mail/ann", "mail/bob"}) solve(folder, "1a", 40);
  EXPECT_HAS(grade_on(20), "Absent\n  cem (0)\n    we have neither an upload nor a repository");
  EXPECT_EQ(echo_of("cem"), "pending");
  EXPECT_LACKS(read("canvas.csv"), "cem");
  EXPECT_HAS(read("store/canvas.csv"), "\ncem,,,cem,,60\n");

  close_on(20);
  EXPECT_EQ(echo_of("cem"), "0 final");

  // Her section turns up after all.
  solve("mail/cem", "1a", 40);
  EXPECT_HAS(grade_on(22), "claims 40 points");
  EXPECT_EQ(echo_of("cem"), "0 final");
  EXPECT_EQ(echo_of("ann"), "40 final");
}

TEST_F(Closing, ASectionThatWasCollectedTooEarlyIsOnTheList) {
  for (const char* name : {"ann", "bob"}) push(name, 6, "1a", 20);
  snapshot_on(8);

  listed.erase("bob");
  EXPECT_HAS(grade_on(20), "  bob (20)\n    we last collected the work 2027-02-08");
  EXPECT_EQ(echo_of("ann"), "20 final");
  EXPECT_EQ(echo_of("bob"), "20 provisional");
}

TEST_F(Closing, AnyChangeThatWeDidNotGradeIsOnTheList) {
  const fs::path files[] = {"ann/stage1-x-mine/starter/1a/1a.cc",
                            "bob/solution.7z",
                            "cem/stage1-x/starter/1a/1a (1).cc",
                            "dan/stage1-x/starter/1a/unused.h",
                            "eva/stage1-x/api/given.h",
                            "fay/stage2-x/starter/2a/1a.cc",
                            "gus/stage1-x/starter/1b/1a.cc",
                            "hal/stage1-x/starter/1a/tests/1a.cc",
                            "ida/1a.cc.txt"};
  for (const fs::path& file : files) {
    const std::string student = *file.begin();
    push(student.c_str(), 5, "1a", 10);
    write_with_folders(path(file), "40");
    commit(student, noon(6));
  }
  snapshot_on(8);

  const std::string list = grade_on(20);
  for (const fs::path& file : files) {
    const std::string student = *file.begin();
    EXPECT_HAS(list, "not graded: " + file.lexically_relative(student).string());
    EXPECT_EQ(echo_of(student), "10 provisional");
  }
}

TEST_F(Closing, FullMarksNeedNoReviewOfOtherFiles) {
  write_with_folders(path("ann/other.7z"), "x");
  push("ann", 6, "1a", 40);
  snapshot_on(8);
  grade_on(20);
  EXPECT_EQ(echo_of("ann"), "40 final");
}

TEST_F(Closing, OurFilesAndHerOtherWorkAreAccountedFor) {
  write_with_folders(path("tree/runtime/node.h"), "int old;");
  write_with_folders(path("tree/library/festival.cc"), "int festival;");
  write_with_folders(path("tree/README.md"), "for the staff");
  write_with_folders(path("tree/stage1-x/reference/1a/1a.cc"), "40");
  commit("tree", noon(1));
  write_with_folders(path("tree/runtime/node.h"), "int updated;");
  commit("tree", noon(2));

  const std::pair<const char*, const char*> files[] = {
      {"runtime/node.h", "int old;"},
      {"README.md", "for students"},
      {"library/festival.cc", "int festival;"},
      {"stage1-x/starter/1a/NOTES.txt", "Try a heap."},
      {"stage1-x/reference/1a/1a.cc", "40"},
      {"stage1-x/my-tests/mine_test.cc", "int test;"},
      {"stage1-x/starter/1a/1a.cc", "20\n#include \"helper.h\""},
      {"stage1-x/starter/1a/helper.h", "int helper;"},
      {"backup/helper.h", "int helper;"},
      {"stage2-x/starter/2a/2a.cc", "50"},
      {"stage2-x/starter/2a/more.cc", "int more;"},
      {".vscode/settings.json", "{}"}};
  for (const char* const student : {"ann", "bob"}) {
    for (const auto& [file, text] : files) write_with_folders(path(student) / file, text);
    listed.insert(student);
  }
  write_with_folders(path("bob/mine/1a.cc"), "40");  // our solution, but not where we put it
  for (const std::string& student : listed) commit(student, noon(6));
  snapshot_on(8);

  EXPECT_HAS(grade_on(20), "  bob (20)\n    not graded: mine/1a.cc\n");
  EXPECT_EQ(echo_of("ann"), "20 final");
}

TEST_F(Closing, ANestedRepositoryIsOnTheList) {
  write_with_folders(path("ann/stage1-x/starter/1a/1a.cc"), "40");
  commit("ann/stage1-x/starter/1a", noon(5));
  push("ann", 6, "1b", 60);
  EXPECT_HAS(grade_on(20), "not graded: stage1-x/starter/1a\n");
  EXPECT_EQ(echo_of("ann"), "pending");
}

TEST_F(Closing, AnUploadThatWeCannotReadIsOnTheList) {
  write_with_folders(path("mail/ann.zip"), "PK");
  write_with_folders(path("mail/bob/work.7z"), "7z");
  write_with_folders(path("mail/cem.7z"), "7z");

  const std::string list = grade_on(20);
  for (const char* const text : {"cannot be unpacked", "not graded: work.7z", "not graded: cem.7z"})
    EXPECT_HAS(list, text);
  for (const char* const student : {"ann", "bob", "cem"}) EXPECT_EQ(echo_of(student), "pending");
}

TEST_F(Closing, DoesNotSettleARepositoryThatVanishedBeforeTheDeadline) {
  push("ann", 4, "1a", 40);
  push("bob", 4, "1a", 30);
  grade_on(5);

  for (const std::string& student : listed) fs::remove_all(path(student));
  Job closing = job_on(20);
  closing.closes = true;
  for (int run = 0; run < 2; ++run) EXPECT_THROW(grade(closing), lab::Failure);
  EXPECT_EQ(echo_of("ann"), "40 final");
  EXPECT_EQ(echo_of("bob"), "pending");
}

TEST_F(Closing, EveryPageFollowsAChangedGradeAndKeepsTheOldOne) {
  push("dan", 6, "1a", 10);
  close_on(20);

  set_course("due: 2027-02-07, corrections: {dan: {points: 19, reason: A semicolon.}}");
  grade_on(21, "store");

  const std::string change = "it was 10 points (on time";
  EXPECT_HAS(read("reasons.csv"), change);
  EXPECT_HAS(read("echo/students/dan.html"), change);
  EXPECT_HAS(read("echo/students/dan.html"), "<h1>echo</h1><p class='total'>dan: <b>19 of 40");
  EXPECT_HAS(read("echo/class.html"), "<b>19</b><td>final");
}

TEST_F(TermTest, ResultsArePrivate) {
  push("ann", 6, "1a", 10);
  grade_on(20);

  constexpr fs::perms others = fs::perms::group_all | fs::perms::others_all;
  for (const char* name : {"", "gradebook.csv", "echo/students/ann.html", "_records/roster.json"})
    EXPECT_EQ(fs::status(path("results") / name).permissions() & others, fs::perms::none) << name;
  EXPECT_EQ(read(".gitignore"), "*\n");
}

TEST_F(TermTest, TheInstructorsSolutionStopsGradingButNoSnapshot) {
  push("ann", 6, "1b", 60);
  solve("tree", "1a", 40);
  commit("tree", noon(6));
  EXPECT_HAS(error_in(), "digests 1a --rewrite");
  EXPECT_NO_THROW(snapshot_on(20));
}

TEST_F(TermTest, ANewStarterDoesNotDuplicateAnUpload) {
  solve("mail/ann", "1a", 30);
  grade_on(20);

  write_with_folders(path("tree/stage1-x/starter/1a/helper.h"), "");
  record_digests();
  EXPECT_LACKS(grade_on(21), "several undated");
}

}  // namespace
}  // namespace octet::classroom
