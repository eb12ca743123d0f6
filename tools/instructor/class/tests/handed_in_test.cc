#include "tools/instructor/class/submissions/handed_in.h"

#include <gtest/gtest.h>

#include "tools/instructor/class/grading/preconditions.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/tests/fixture.h"

namespace octet::classroom {
namespace {

TEST(ReadClass, SkipsAWrapperFolder) {
  const Fixture fixture;
  fixture.hand_in("export/ann/echo/codec.cc");
  fixture.hand_in("export/bob/octet/stage1-x/starter/echo/codec.cc");
  ASSERT_EQ(fixture.read().size(), 2u);
  EXPECT_EQ(fixture.read().at(1).name, "bob");
}

TEST(ReadClass, ABareSourceFileDoesNotHideTheClassInAWrapperFolder) {
  const Fixture fixture;
  for (const char* upload : {"ann_1_11_hw.zip", "bob_2_12_hw.zip", "eve_3_13_codec.cc"})
    fixture.hand_in(fs::path("submissions") / upload);
  EXPECT_HAS(fixture.read().at(1).name, "bob");
}

TEST(ReadClass, ALoginInAListMayBeTheNameOfAPart) {
  const Fixture fixture;
  write_with_folders(fixture.path("list.txt"), "echo https://example.org/echo.git\n");
  EXPECT_EQ(fixture.read("list.txt").at(0).name, "echo");
}

TEST(ReadClass, AStudentsFolderMayHaveTheNameOfAPart) {
  const Fixture fixture;
  for (const char* login : {"ann", "bob", "echo"}) fixture.hand_in(fs::path(login) / source);
  const std::vector<Student> students = fixture.read();
  ASSERT_EQ(students.size(), 3u);
  EXPECT_EQ(students[2].name, "echo");
  EXPECT_EQ(students[2].attempts.at(0).files.at(source), "// mine\n");
}

TEST(ReadClass, GradescopesExportKeepsItsNamesGroupsAndTimes) {
  const Fixture fixture;
  fixture.hand_in("export/submission_101/codec.cc");
  fixture.hand_in("export/submission_metadata.yml", R"(---
submission_101:
  :submitters:
  - {":name": Ann Lee, ":email": ann@x.org}
  - :name: Bob
    :email: bob@x.org
  :created_at: 2027-02-14 18:00:07.123456000 Z
)");
  const std::vector<Student> students = fixture.read();
  ASSERT_EQ(students.size(), 2u);
  EXPECT_EQ(students[1].team, (plan::Team{"Ann Lee (ann@x.org)", "Bob (bob@x.org)"}));
  EXPECT_EQ(students[1].attempts.at(0).files.at(source), "// mine\n");
  EXPECT_EQ(students[1].attempts.at(0).time,
            plan::TimeZone().read("2027-02-14 19:00:07 +0100").value());
}

TEST(ReadClass, MoodleNamesAreStableAcrossAssignments) {
  const Fixture fixture;
  fixture.hand_in("Ann Lee_17_assignsubmission_file_/codec.cc");
  EXPECT_EQ(fixture.read("class", /*is_of_course=*/true).at(0).name, "Ann Lee");
}

TEST(ReadClass, AFolderWithSeveralSolutionsHasNoScore) {
  const Fixture fixture;
  for (const char* const folder : {"cem", "cem/old", "monday/ann", "monday/bob"}) {
    fixture.hand_in(fs::path(folder) / source, std::string("auto code = \"") + folder + "\";");
  }

  EXPECT_EQ(fixture.read().at(0).attempts.at(0).problem, "");
  const Attempt section = fixture.read().at(1).attempts.at(0);
  EXPECT_HAS(section.ungraded.at(0), "everything");
  EXPECT_TRUE(section.problem.starts_with("contains several solutions (ann/, bob/)"));
}

TEST(ReadClass, StudentsAreSortedAndHaveTheStartersFiles) {
  const Fixture fixture;
  fixture.hand_in("dan lee/my homework/codec.cc");
  fixture.hand_in("ann/echo/more.h");
  const std::vector<Student> students = fixture.read();
  ASSERT_EQ(students.size(), 2u);
  EXPECT_EQ(students[0].name, "ann");
  EXPECT_EQ(students[0].attempts[0].files.at(source), "// starter\n");
  EXPECT_EQ(students[1].name, "dan lee");
  EXPECT_EQ(students[1].attempts[0].files.at(source), "// mine\n");
}

TEST(ReadClass, ReportsAWrongFolder) {
  const Fixture fixture;
  EXPECT_HAS(fixture.error_message(), "there is no ");
  fs::create_directories(fixture.path("class"));
  EXPECT_HAS(fixture.error_message(), "contains no submissions");
  fixture.hand_in("echo/codec.cc");
  EXPECT_HAS(fixture.error_message(), "is a submission itself");
}

TEST(ReadClass, DetectsSubmissionsForAnotherStage) {
  const Fixture fixture;
  write_with_folders(fixture.path("stage2-y/starter/clocks/clock.cc"), "// starter\n");
  write_with_folders(fixture.path("build/dev/stages.json"), R"([
    {"number": 1, "name": "x", "nodes": false, "uses": [], "parts": []},
    {"number": 2, "name": "y", "nodes": false, "uses": [], "parts": []}])");
  const lab::Project project(fixture.path(""));
  fixture.hand_in("ann/codec.cc");
  check_stage(project, fixture.stage(), fixture.read());
  for (const char* file : {"ann/clock.cc", "ann/1/clock.cc", "ann/2/clock.cc"})
    fixture.hand_in(file);
  check_stage(project, fixture.stage(), fixture.read());
  fs::remove(fixture.path("class/ann/codec.cc"));
  EXPECT_THROW(check_stage(project, fixture.stage(), fixture.read()), lab::Failure);
}

TEST(ReadClass, SkipsTheResultsFolder) {
  const Fixture fixture;
  fixture.hand_in("ann/codec.cc");
  const ResultsFolder results(fixture.path("class/results"), fixture.stage(), /*is_sealed=*/true);
  EXPECT_EQ(fixture.read().size(), 1u);
  EXPECT_THROW(fixture.read("class/results"), lab::Failure);
}

TEST(ReadClass, RejectsDuplicateNames) {
  const Fixture fixture;
  fixture.hand_in("ANN/codec.cc");
  fixture.hand_in("ann.zip");
  EXPECT_HAS(fixture.error_message(), "ANN already has a submission");
}

TEST(ReadClass, AnArchiveWritesNothingOutside) {
  const Fixture fixture;
  fixture.hand_in("a/codec.cc");
  fs::create_directories(fixture.path("class/a/b"));
  const fs::path archive = fixture.path("class/eve.tar");
  lab::capture({"tar", "-C", fixture.path("class/a/b"), "-P", "-cf", archive, "../codec.cc"});
  const std::vector<Student> students = fixture.read();
  ASSERT_EQ(students.size(), 2u);
  EXPECT_EQ(students[1].attempts[0].problem, "no source file of this stage was handed in");
}

TEST(ReadClass, AnArchiveKeepsNamesWithUmlauts) {
  const Fixture fixture;
  write_with_folders(fixture.path("work/übung/codec.cc"), "// mine\n");
  fs::create_directories(fixture.path("class"));
  fixture.run("work", R"(cd "$0" && git init -q && git add . &&
    git archive --format=zip -o ../class/ANN.ZIP $(git write-tree))");
  const Student ann = fixture.read().at(0);
  EXPECT_EQ(ann.name, "ANN");
  EXPECT_EQ(ann.attempts.at(0).files.at(source), "// mine\n");
}

TEST(ReadClass, IgnoresMacOsMetadataAndLinkedArchives) {
  const Fixture fixture;
  write_with_folders(fixture.path("work/codec.cc"), "// mine\n");
  fixture.hand_in("ann/__MACOSX/._work.tar", "Mac OS X");
  lab::capture(
      {"tar", "-C", fixture.path("work"), "-cf", fixture.path("class/ann/work.tar"), "codec.cc"});
  fs::create_directories(fixture.path("class/eve"));
  fs::create_symlink("../ann/work.tar", fixture.path("class/eve/work.tar"));
  const std::vector<Student> students = fixture.read();
  ASSERT_EQ(students.size(), 2u);
  EXPECT_EQ(students[0].attempts[0].files.at(source), "// mine\n");
  EXPECT_EQ(students[1].attempts[0].problem, "no source file of this stage was handed in");
}

TEST(ReadClass, FollowsNoLinksToOtherStudents) {
  const Fixture fixture;
  fixture.hand_in("ann/codec.cc");
  fixture.hand_in("bob.zip");
  fs::create_symlink("ann", fixture.path("class/eve"));
  fs::create_symlink("bob.zip", fixture.path("class/fay.zip"));
  EXPECT_HAS(fixture.error_message(), "eve (neither a folder nor a zip file): no student matches");
  EXPECT_HAS(fixture.error_message(), "fay.zip (neither");
}

TEST(ReadClass, ArchivesInAnArchiveShareItsLimit) {
  const Fixture fixture;
  fixture.run("work", R"(
    mkdir "$0" "$0/../class" && cd "$0" && truncate -s 60M zeros.tar && tar -czf inner.tar.gz zeros.tar
    for i in 1 2 3 4; do cp inner.tar.gz $i.tar.gz; done
    tar -cf ../class/eve.tar [1-4].tar.gz)");
  EXPECT_EQ(fixture.read().at(0).attempts[0].problem, "unpacks to too many files or too much data");
}

TEST(ReadClass, ABuildFolderInAnArchiveDoesNotCount) {
  const Fixture fixture;
  write_with_folders(fixture.path("work/codec.cc"), "// mine\n");
  fixture.run("work", R"(
    mkdir "$0/build" "$0/../class" && cd "$0" && truncate -s 1M build/{1..300} lib{1..300}.o &&
    tar -cSf ../class/ann.tar *)");
  const Attempt attempt = fixture.read().at(0).attempts[0];
  EXPECT_EQ(attempt.problem, "");
  EXPECT_EQ(attempt.files.at(source), "// mine\n");
}

TEST(ReadClass, ABombInABuildFolderIsNotRead) {
  const Fixture fixture;
  fixture.run("work", R"(
    mkdir -p "$0/build" "$0/../class" && cd "$0" && truncate -s 100G build/all.o &&
    tar -cSf ../class/eve.tar build)");
  EXPECT_EQ(fixture.read().at(0).attempts[0].problem, "unpacks to too many files or too much data");
}

TEST(ReadClass, ALineCanBeAMegabyteLong) {
  const Fixture fixture;
  fixture.hand_in("eve/codec.cc", "#include \"" + std::string(900'000, 'x') + "\"\n");
  EXPECT_EQ(fixture.read().at(0).attempts[0].signs,
            "codec.cc:1 has a line that is too long to search\n");
}

TEST(ReadClass, AFileMayHaveBeenRenamed) {
  const Fixture fixture;
  fixture.hand_in("ann/echo/my_codec.cc");
  fixture.hand_in("bob/codec.cc");
  const std::vector<Student> students = fixture.read();
  EXPECT_EQ(students.at(0).attempts[0].replaced, std::set<std::string>{source});
  EXPECT_TRUE(students.at(1).attempts[0].replaced.empty());
}

TEST(ReadClass, ReadsEveryArchiveOfAStudentInTheOrderOfCanvas) {
  const Fixture fixture;
  fixture.hand_in("ann_12_101_report.pdf");
  fixture.run("", R"(
    cd "$0"
    for id in 99 100; do echo "// $id" >codec.cc && tar -cf class/ann_12_${id}_x.tar codec.cc; done)");

  const std::vector<Attempt> attempts = fixture.read().at(0).attempts;
  ASSERT_EQ(attempts.size(), 2u);
  EXPECT_EQ(attempts[0].files.at(source), "// 99\n");
  EXPECT_EQ(attempts[1].files.at(source), "// 100\n");
}

TEST(ReadClass, ReportsASourceFileBesideAnArchive) {
  const Fixture fixture;
  for (const char* file : {"ann_12_99_x.tar", "ann_12_100_codec.cc"}) fixture.hand_in(file);
  EXPECT_EQ(fixture.read().at(0).attempts.at(0).ungraded.back(), "ann_12_100_codec.cc");
}

TEST(ReadClass, AStudentWhoUploadsNoCodeIsNotAbsent) {
  for (const char* file : {"ann_12_link.html", "ann_LATE_12_text.html", "ann_12_99_report.pdf"}) {
    const Fixture fixture;
    fixture.hand_in(file);
    const Student ann = fixture.read().at(0);
    EXPECT_EQ(ann.name, "ann (12)");
    EXPECT_EQ(ann.attempts.at(0).ungraded, std::vector<std::string>{file});
  }
}

TEST(ReadClass, RefusesAnAnonymousDownload) {
  for (const std::string prefix : {"anon", "LATE_anon", "anon_LATE"}) {
    const Fixture fixture;
    fixture.hand_in(prefix + "_aB3xz_901_work.zip");
    EXPECT_HAS(fixture.error_message(), "turn off anonymous grading");
  }
}

TEST(ReadClass, ASourceInUtf16IsConvertedOrReportedToTheStaff) {
  const Fixture fixture;
  fixture.run("class", R"(
    save() { mkdir -p "$0/$1"; printf "$2int größe;\r\n" | iconv -f UTF-8 -t $3 >"$0/$1/codec.cc"; }
    save ann '\xef\xbb\xbf' UTF-16LE; save bob '\xef\xbb\xbf' UTF-16BE; save cem '' UTF-16LE)");

  const std::vector<Student> students = fixture.read();
  EXPECT_EQ(students.at(0).attempts.at(0).files.at(source), "int größe;\n");
  EXPECT_EQ(students.at(1).attempts.at(0).files.at(source), "int größe;\n");
  EXPECT_EQ(students.at(2).attempts.at(0).ungraded, std::vector<std::string>{"codec.cc"});
}

TEST(ReadClass, RejectsNamesakesOnMoodle) {
  const Fixture fixture;
  fixture.hand_in("Ann Lee_17_assignsubmission_file_/codec.cc");
  fixture.hand_in("Ann Lee_18_assignsubmission_file_/codec.cc");
  EXPECT_THROW(fixture.read("class", /*is_of_course=*/true), lab::Failure);
}

TEST(ReadClass, AFileNameCannotNameAnotherStudent) {
  const Fixture fixture;
  fixture.hand_in("ann_12_99_x_13_assignsubmission_file_.zip");
  fixture.hand_in("Bob_14_assignsubmission_file_x_13_98_.zip");
  const std::vector<Student> students = fixture.read();
  ASSERT_EQ(students.size(), 2u);
  EXPECT_EQ(students[0].name, "Bob (14)");
  EXPECT_EQ(students[1].name, "ann (12)");
}

TEST(ReadClass, MoodleNamesFoldersAndFiles) {
  const Fixture fixture;
  fixture.hand_in("J. Lee_17_assignsubmission_file_/codec.cc");
  fixture.hand_in("J. Lee_17_assignsubmission_onlinetext_/onlinetext.html");
  fixture.hand_in("Ann_18_assignsubmission_file_stage1_2_3_4.zip");
  const std::vector<Student> students = fixture.read();
  ASSERT_EQ(students.size(), 2u);
  EXPECT_EQ(students[0].name, "Ann (18)");
  EXPECT_EQ(students[1].name, "J. Lee (17)");
  EXPECT_EQ(students[1].attempts.at(0).files.at(source), "// mine\n");
}

}  // namespace
}  // namespace octet::classroom
