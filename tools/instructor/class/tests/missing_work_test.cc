#include <gtest/gtest.h>

#include "tools/instructor/class/tests/term_test.h"

namespace octet::classroom {
namespace {

using MissingWork = TermTest;

TEST_F(MissingWork, AnUploadThatWeCannotReadIsPendingUntilItIsCorrected) {
  write_with_folders(path("mail/ann.zip"), "PK");
  write_with_folders(path("mail/bob/work.7z"), "7z");
  EXPECT_HAS(grade_on(20), "cannot be unpacked");
  EXPECT_HAS(read("gradebook.csv"), "\nann,,,0,echo is pending\nbob,,,0,echo is pending\n");

  set_course("due: 2027-02-07, corrections: {ann: {points: 20, reason: x}}");
  grade_on(20);
  EXPECT_HAS(read("gradebook.csv"), "\nann,20,50,0,final\n");
}

TEST_F(MissingWork, ANestedRepositoryIsPendingEvenIfAnotherPartIsDone) {
  write_with_folders(path("ann/stage1-x/starter/1a/1a.cc"), "40");
  commit("ann/stage1-x/starter/1a", noon(5));
  push("ann", 6, "1b", 60);
  EXPECT_HAS(grade_on(20), "starter/1a is a submodule");
  EXPECT_HAS(read("gradebook.csv"), "\nann,,,0,echo is pending\n");
}

TEST_F(MissingWork, AnEditedCopyOfAnUntouchedFileIsPending) {
  for (const fs::path file :
       {"ann/mine/1a/1a.cc", "bob/stage1-x/starter/1a/1a.cpp", "cem/1a.zip"}) {
    const std::string student = *file.begin();
    write_with_folders(path(file), "40");
    solve(student, "1a", 0);
    push(student.c_str(), 6, "1b", 60);
  }

  EXPECT_HAS(grade_on(20), "mine/1a/1a.cc may be work");
  EXPECT_HAS(read("gradebook.csv"),
             "\nann,,,0,echo is pending\nbob,,,0,echo is pending\ncem,,,0,echo is pending\n");
}

TEST_F(MissingWork, BackupsAndOurOwnCodeRaiseNoDoubt) {
  write_with_folders(path("ann/backup/1a/1a.cc"), "10");
  push("ann", 6, "1a", 20);

  solve("mail/bob", "1a", 0);
  write_with_folders(path("mail/bob/stage1-x/reference/1a/1a.cc"), "40");
  write_with_folders(path("mail/bob/copy/1a/1a.cc"), "0  // still to do");
  write_with_folders(path("mail/bob/mine/1b/1b.cc"), "60");  // for another assignment

  grade_on(20);
  EXPECT_HAS(read("gradebook.csv"), "\nann,20,50,0,final\nbob,0,0,0,final\n");
}

TEST_F(MissingWork, TheInstructorsSolutionStopsGradingButNoSnapshot) {
  push("ann", 6, "1b", 60);
  solve("tree", "1a", 40);
  commit("tree", noon(6));
  EXPECT_HAS(error_of<lab::Failure>([&] { grade(job_on(20)); }), "digests 1a --rewrite");

  Job snapshot = job_on(20);
  snapshot.snapshot_only = true;
  EXPECT_NO_THROW(grade_class(project(), snapshot));
}

TEST_F(MissingWork, ANewStarterDoesNotDuplicateAnUpload) {
  solve("mail/ann", "1a", 30);
  grade_on(20);

  write_with_folders(path("tree/stage1-x/starter/1a/helper.h"), "");
  record_digests();
  EXPECT_LACKS(grade_on(21), "several undated");
}

TEST_F(MissingWork, OnlyFullMarksAreFinalIfTheRepositoryVanishesBeforeTheDeadline) {
  push("ann", 4, "1a", 40);
  push("bob", 4, "1a", 30);
  grade_on(5);

  for (const std::string& student : listed) fs::remove_all(path(student));
  EXPECT_THROW(grade(job_on(20)), lab::Failure);
  EXPECT_HAS(read("gradebook.csv"), "\nann,40,100,0,final\nbob,,,0,echo is pending\n");
}

TEST_F(MissingWork, AStudentWhoIsNotListedIsPendingForThatReason) {
  for (const char* name : {"ann", "bob"}) push(name, 6, "1a", 40);
  grade_on(20);

  listed.erase("bob");
  EXPECT_HAS(grade_on(20, "store"), "store is pending (missing from the list of repositories");
}

TEST_F(MissingWork, AnAbsentStudentGetsZeroOnlyOnceHalfOfTheClassIsThere) {
  for (const char* folder : {"mail/ann", "mail/bob", "mail/cem"}) solve(folder, "1a", 40);
  grade_on(20);

  fs::remove_all(path("mail"));
  solve("mail/ann", "1b", 60);
  EXPECT_HAS(grade_on(20, "store"), "store is pending (most of the class's uploads are missing");

  solve("mail/bob", "1b", 60);
  grade_on(20, "store");
  EXPECT_HAS(read("gradebook.csv"), "\ncem,40,0,50,0,final\n");
}

}  // namespace
}  // namespace octet::classroom
