#include <gtest/gtest.h>

#include "runtime/read_file.h"
#include "tools/instructor/class/gradebook/gradebook.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/reports/tables.h"
#include "tools/instructor/class/tests/fixture.h"
#include "tools/shared/files/stored_json.h"

namespace octet::classroom {
namespace {

/// A copy of the results that a released version has written. stored/ omits the students' code.
class OldTerm {
 public:
  explicit OldTerm(const char* version) {
    fs::copy(fs::path(OCTET_STORED) / version, results(), fs::copy_options::recursive);
  }

  fs::path results() const { return folder_.path(); }

  void replace(const char* file, const std::string& old_text, const std::string& new_text) const {
    std::string text = read_file(results() / file);
    lab::write_file(results() / file, text.replace(text.find(old_text), old_text.size(), new_text));
  }

  std::string gradebook(const plan::Course& course) const {
    const RecordsFolder records(results());
    records.migrate();
    return gradebook_table(make_gradebook(course, records.read(), records.read_scores()));
  }

 private:
  TemporaryFolder folder_;
};

plan::Assignment assignment(const char* name, const char* due, const char* zone, int late_days) {
  const plan::TimeZone named = plan::TimeZone::named(zone).value();
  return {.name = name,
          .due = named.read(due).value(),
          .zone = named,
          .max_late_days = late_days,
          .weight = 1};
}

plan::Assignment with_part(plan::Assignment lab, const char* id, int points) {
  lab.stage.parts = {{.id = id, .folder = "", .title = "", .points = points}};
  return lab;
}

plan::Assignment by_hand(plan::Assignment report) {
  report.kind = plan::AssignmentKind::by_hand;
  report.points = 12;
  return report;
}

plan::Course course_of_5_2() {
  plan::Assignment clocks =
      with_part(assignment("clocks", "2026-11-15", "Europe/Berlin", 5), "2a", 22);
  clocks.weight = 2;
  clocks.teams = {{"ann", "bob"}};
  clocks.extensions["gus"].due = clocks.zone.read("2026-11-20").value();
  clocks.corrections["dan"].points = 19;

  return {.assignments = {clocks, by_hand(assignment("report", "2026-11-29", "Europe/Berlin", 5))},
          .free_late_days = 1,
          .late_penalty = 10};
}

plan::Course course_of_5_3() {
  return {.assignments = {with_part(assignment("clocks", "2026-11-15", "UTC", 2), "2a", 22),
                          with_part(assignment("fields", "2026-11-22", "UTC", 2), "2b", 8),
                          by_hand(assignment("report", "2026-11-29", "UTC", 2))},
          .late_penalty = 10};
}

TEST(Migration, TheGradesOfVersion52KeepTheirPointsAndStayFinal) {
  const OldTerm term("5.2.0");

  // Bob's report is his partner's, and Cem's grades were never final.
  EXPECT_EQ(term.gradebook(course_of_5_2()),
            "student,clocks,report,weighted total,free late days left,status\n"
            "ann,22,10.5,95.83,1,final\n"
            "bob,22,10.5,95.83,1,final\n"
            "cem,17.6,7.2,73.33,0,clocks is provisional and report is provisional\n"
            "dan,19,12,90.91,1,final\n"
            "eva,12.43,7,57.11,1,final\n"
            "finn,12.43,0,37.67,1,final\n"
            "gus,22,11,97.22,1,final\n");
}

TEST(Migration, TheGradesOfVersion53StayFinalAndARenamedStudentGetsOneRow) {
  const OldTerm term("5.3.0");
  const std::string gradebook = term.gradebook(course_of_5_3());

  EXPECT_HAS(gradebook, "\nann,15.4,0,9,48.33,0,final\n");
  EXPECT_HAS(gradebook, "\nbob,,0,,,0,clocks is pending and report is pending\n");
  EXPECT_HAS(gradebook, "(101),15.4,0,,,0,report is pending\n");
  EXPECT_EQ(lab::lines_of(gradebook).size(), 4u);
  EXPECT_EQ(term.gradebook(course_of_5_3()), gradebook);
}

TEST(Migration, TheFinalGradesOfVersion54BecomeRecords) {
  const OldTerm term("5.4.0");
  plan::Course course{
      .assignments = {with_part(assignment("hw", "2027-01-10 04:08", "UTC", 0), "2a", 22),
                      by_hand(assignment("oral", "2027-01-10 04:08", "UTC", 0))}};
  course.assignments.front().corrections["Cem Ak (cem)"].points = 19;
  const std::string gradebook = term.gradebook(course);

  EXPECT_TRUE(
      gradebook.ends_with("\nAnn Kim (ann),15.4,10.5,78.75,0,final\nBob Ray (bob),0,,,0,oral is "
                          "pending\nCem Ak (cem),19,,,0,oral is pending\n"))
      << gradebook;

  // Ann's grade no longer depends on our being able to compute it.
  term.replace("_records/scores/hw.json", " 2a=22", " 2a=1");
  EXPECT_EQ(term.gradebook(course), gradebook);
}

TEST(Migration, CanBeRepeatedAfterACrash) {
  const OldTerm term("5.3.0");
  const std::string records = read_file(term.results() / "_records/records.json");
  const std::string gradebook = term.gradebook(course_of_5_3());

  lab::write_file(term.results() / "_records/records.json", records);
  EXPECT_EQ(term.gradebook(course_of_5_3()), gradebook);
}

TEST(Migration, AnUnknownFieldIsRefusedBeforeAnythingChanges) {
  const OldTerm term("5.2.0");
  term.replace("_records/marks/report.json", "\"points\"", "\"second_reader\": 1, \"points\"");
  const std::string before = read_file(term.results() / "_records/records.json");

  EXPECT_HAS(error_of<lab::RefusedFile>([&] { term.gradebook(course_of_5_2()); }), "second_reader");
  EXPECT_EQ(read_file(term.results() / "_records/records.json"), before);
}

TEST(Migration, ANewerFormatIsRefused) {
  for (const char* const file : {"_records/records.json", "_records/roster.json",
                                 "_records/published.json", "_records/scores/clocks.json"}) {
    const OldTerm term("5.3.0");
    term.gradebook(course_of_5_3());
    term.replace(file, "\"format_version\": 3", "\"format_version\": 4");
    EXPECT_THROW(term.gradebook(course_of_5_3()), lab::RefusedFile) << file;
  }
}

}  // namespace
}  // namespace octet::classroom
