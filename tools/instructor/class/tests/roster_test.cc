#include <gtest/gtest.h>

#include "tools/instructor/class/roster/people.h"
#include "tools/instructor/class/tests/term_test.h"

namespace octet::classroom {
namespace {

class OneRoster : public TermTest {
 protected:
  OneRoster() { enrolls_unknown = false; }

  void set_roster(const std::string& table, const std::string& keys = "") const {
    write_with_folders(path("roster.csv"), table);
    set_course("due: 2027-02-07" + keys, "roster: roster.csv");
  }

  /// Replaces the uploads by archives with these names.
  void download(const std::vector<std::string>& files, const char* part, int points) const {
    fs::remove_all(path("mail"));
    fs::remove_all(path("work"));
    fs::create_directories(path("mail"));
    solve("work", part, points);
    for (const std::string& file : files)
      lab::must_run({"tar", "-C", path("work"), "-cf", path("mail") / file, "."});
  }

  /// Grades echo from the named lists, and returns the error message if there is one.
  std::string grade_lists(const std::vector<fs::path>& lists) const {
    Job echo = job_on(20);
    for (const fs::path& list : lists) echo.sources.push_back(path(list));
    return error_of<lab::Failure>([&] { grade(echo); });
  }
};

TEST(ReadStudents, AListMayComeFromAnEditorOrASpreadsheet) {
  const Fixture fixture;
  for (const char* const list :
       {"# the class\r\njörg x /srv/1.git \r\n\r\n", "j\xf6rg x\t/srv/1.git\r",
        "jörg x,/srv/1.git,\n,,\n", "\"jörg x\";\"/srv/1.git\"", "\"jörg x /srv/1.git\"\n",
        "Name;Repository\njörg x;/srv/1.git\n"}) {
    write_with_folders(fixture.path("list"), list);
    const std::vector<ListedStudent> all = read_students(fixture.path("list"));
    ASSERT_EQ(all.size(), 1u) << list;
    EXPECT_EQ(all[0].who, Identity{"jörg x"});
    EXPECT_EQ(all[0].remote, "/srv/1.git");
  }
}

TEST(ReadStudents, EveryOtherRowIsSkippedOrStopsTheCommand) {
  const Fixture fixture;
  const auto read = [&](const std::string& rows) {
    write_with_folders(fixture.path("list"),
                       "name,login,role,status\nAnn,a\nBob,b,Student\n" + rows);
    return read_students(fixture.path("list"));
  };

  EXPECT_EQ(read("Dan,d,Reader\nEva,e,hta\n2 students\nTotal").size(), 2u);
  for (const char* const row : {"Dan,d,Mentor", "Dan,d,,Withdrawn", "Printed on Monday"})
    EXPECT_HAS(error_of<lab::Failure>([&] { read(row); }), "list:4: ");

  write_with_folders(fixture.path("list"), "Vorname;Nachname\nAnn;Lee");
  EXPECT_HAS(error_of<lab::Failure>([&] { read_students(fixture.path("list")); }), "list:1: ");
}

TEST(Roster, MatchesAnyIdOrNameOfExactlyTheRightStudents) {
  Roster roster;
  roster.add({.name = "Wei Chen", .login = "wc1", .email = "w@x", .canvas_id = "11"});
  roster.add({.name = "Wei Chen", .login = "wc2", .canvas_id = "12"});
  roster.add({"Jos\u00e9"});

  const plan::Names first = {"Wei Chen (wc1)"};
  for (const char* const text : {"WC1", "w@x", "11", "Wei Chen (wc1)", "chenwei (11)"})
    EXPECT_EQ(roster.matches({text}), first) << text;
  EXPECT_EQ(roster.matches({.name = "group1", .canvas_id = "11"}), first);
  EXPECT_EQ(roster.matches({"Chen, Wei"}).size(), 2u);
  EXPECT_EQ(roster.matches({.name = "Wei Chen", .canvas_id = "13"}), plan::Names());
  EXPECT_EQ(roster.matches({"JOSE\u0301"}).size(), 1u);
}

TEST_F(OneRoster, ACanvasUserKeepsHerRowUnderAnyName) {
  download({"leeann_101_1_x.tar"}, "1a", 40);
  close_on(20);
  download({"kimann_101_2_x.tar", "newbob_102_3_x.tar"}, "1b", 60);
  close_on(20, "store");
  EXPECT_TRUE(read("canvas.csv").ends_with(",40,60\nleeann,101,,,,40,60\n")) << read("canvas.csv");
  EXPECT_HAS(read("store/canvas.csv"), "\nnewbob,102,,,,60\n");
}

TEST_F(OneRoster, ARenamedStudentKeepsHerGradesAndDecisions) {
  const std::string correction = ", corrections: {Ann Lee: {points: 35, reason: x}}";
  set_roster("Name,Email\nAnn Lee,a@x\n", correction);
  solve("mail/a@x", "1a", 30);
  close_on(20);

  set_roster("Name,Email\nAnn Kim,a@x\n", correction);
  grade_on(21);
  EXPECT_TRUE(read("gradebook.csv").ends_with("status\nAnn Kim (a@x),35,87.5,0,provisional\n"));
  EXPECT_FALSE(fs::exists(path("results/echo/students/Ann Lee (a@x).html")));
}

TEST_F(OneRoster, AnExportCanReplaceTheListInMidTerm) {
  push("ann", 6, "1a", 30);
  close_on(20);

  set_roster("First name,Last name,Username\nAnn,Lee,ann\nBob,Ray,bob\n");
  grade_on(21);
  EXPECT_EQ(echo_of("Ann Lee (ann)"), "30 final");
  EXPECT_EQ(echo_of("Bob Ray (bob)"), "pending");
}

TEST_F(OneRoster, AnExportThatLacksAKnownStudentAddsNobody) {
  push("ann", 6, "1a", 30);
  grade_on(20);

  set_roster("Name,SID\nAnn Lee,4711\n");
  EXPECT_HAS(error_in(), "no row matches ann");
}

TEST_F(OneRoster, ANameThatTwoStudentsHaveStopsTheCommand) {
  set_roster("Name,Email\nWei Chen,w1@x\nWei Chen,w2@x\n");
  solve("mail/Wei Chen_17_assignsubmission_file_", "1a", 30);
  EXPECT_HAS(error_in(), "Wei Chen could be Wei Chen (w1@x) or Wei Chen (w2@x)");
}

TEST_F(OneRoster, NamesakesInTwoListsStopTheCommandInOneRunOrTwo) {
  for (const char* const name : {"monday", "friday"}) {
    solve(name, "1a", 30);
    commit(name, noon(6));
    write_with_folders(path(name) += ".txt", "Wei Chen " + path(name).string());
  }

  EXPECT_HAS(grade_lists({"monday.txt", "friday.txt"}), "Wei Chen already has a submission");
  EXPECT_EQ(grade_lists({"monday.txt"}), "");
  EXPECT_HAS(grade_lists({"friday.txt"}), "Wei Chen already has a submission");
}

TEST_F(OneRoster, NamesakesInTwoDownloadsFromMoodleStopTheCommand) {
  solve("mail/Wei Chen_17_assignsubmission_file_", "1a", 30);
  grade_on(20);

  fs::rename(path("mail/Wei Chen_17_assignsubmission_file_"),
             path("mail/Wei Chen_18_assignsubmission_file_"));
  EXPECT_HAS(error_in(), "from Moodle participant 17");
}

TEST_F(OneRoster, ANewNameForAKnownRepositoryStopsTheCommand) {
  solve("work", "1a", 30);
  commit("work", noon(6));
  write_with_folders(path("list.txt"), "ann " + path("work").string());
  EXPECT_EQ(grade_lists({"list.txt"}), "");

  write_with_folders(path("list.txt"), "anne " + path("work").string());
  EXPECT_HAS(grade_lists({"list.txt"}), "anne is new, but has the repository of ann");
}

TEST_F(OneRoster, AnUnknownNameAnywhereStopsTheCommandButNoSnapshot) {
  push("ann", 6, "1a", 10);
  grade_on(20);
  const std::string before = read("reasons.csv") + read("_records/roster.json");

  for (const std::string keys : {"teams: [[ann, cen]]", "extensions: {cen: 2027-02-09}",
                                 "corrections: {cen: {points: 1, reason: x}}"}) {
    set_course("due: 2027-02-07, " + keys);
    EXPECT_HAS(error_in(), "course.yaml:3: no student matches \"cen\"");
    EXPECT_NO_THROW(snapshot_on(20));
  }

  set_course("due: 2027-02-07");
  solve("mail/cen", "1a", 40);
  EXPECT_HAS(error_in(), "mail/cen: no student matches \"cen\"");
  EXPECT_EQ(read("reasons.csv") + read("_records/roster.json"), before);

  enrolls_unknown = true;
  accept(job_on(20));
  EXPECT_HAS(read("gradebook.csv"), "\ncen,");
}

}  // namespace
}  // namespace octet::classroom
