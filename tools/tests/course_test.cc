#include "tools/student/plan/course.h"

#include <gtest/gtest.h>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/graded_tests.h"
#include "tools/student/plan/secrets.h"
#include "tools/student/plan/term.h"

namespace octet::plan {
namespace {

struct ExampleCourse : testing::Test {
  std::vector<lab::StageFolder> stages = lab::Project(OCTET_ROOT).stages();
  Course course = read_course(OCTET_ROOT "/docs/course.yaml", stages);
  std::vector<Week> weeks =
      schedule(named_tasks(stages, {"path"}), hours_per_week(course), course.start, course.breaks);
};

TEST_F(ExampleCourse, IsThePlanOfTheMainPath) {
  EXPECT_EQ(weeks.size(), 13U);  // the fourteenth is for supervised work
  EXPECT_EQ(as_course_file(weeks, read_file(course.file)), read_file(course.file));
  EXPECT_TRUE(deadlines_of(course).starts_with("2027-02-14 23:59 -1200  sockets: 1a\n"));
}

TEST_F(ExampleCourse, GainsSupervisedWorkWithOneEdit) {
  std::string text = read_file(course.file);
  const TemporaryFolder folder;
  lab::write_file(folder.path() / "c", text.erase(text.rfind("# "), 2));

  const Assignment oral = read_course(folder.path() / "c", stages).assignments.back();
  EXPECT_EQ(oral.kind, AssignmentKind::by_hand);
  EXPECT_TRUE(course.assignments.back().check_closed(oral.due));
}

TEST_F(ExampleCourse, RewardsEveryHourAboutEqually) {
  for (const Assignment& assignment : course.assignments) {
    for (const lab::Part& part : assignment.stage.parts) {
      EXPECT_NEAR(assignment.weight * part.points / assignment.max_points() / part.hours, 1, 0.2)
          << part.id;
    }
  }
}

TEST_F(ExampleCourse, AnExtensionDelaysTheReleaseOfOurSolution) {
  const auto first_solution = [&] {
    const std::vector<Release> releases = releases_of(course, weeks);
    return to_string(std::ranges::find_if(releases, &Release::solutions)->day);
  };
  EXPECT_EQ(first_solution(), "2027-02-22");
  course.assignments.front().extensions["cem"].due = TimeZone().read("2027-02-17").value();
  EXPECT_EQ(first_solution(), "2027-03-01");
}

TEST_F(ExampleCourse, AnExamChangesNeitherThePlanNorTheReleases) {
  Course with_exam = course;
  with_exam.assignments.push_back(
      {.name = "final", .due = course.assignments.back().due, .kind = AssignmentKind::exam});

  EXPECT_EQ(tasks_of(with_exam, stages).size(), tasks_of(course, stages).size());
  EXPECT_EQ(releases_of(with_exam, weeks).size(), releases_of(course, weeks).size());
  EXPECT_EQ(deadlines_of(with_exam), deadlines_of(course));
}

TEST(CourseFile, AMistakeGetsItsLineAndASentence) {
  const std::string right =
      "start: 2027-02-01\nassignments:\n"
      "  - name: a\n    parts: [1a]\n    due: 2027-02-14\n    weight: 1\n"
      "  - name: b\n    parts: [1b]\n    due: 2027-02-21\n    weight: 2\n";
  const std::array<std::string, 3> cases[] = {
      {"[1a]", "[1a]]", ":4: this is not valid YAML"},
      {"weight: 1", "wait: 1", ":6: there is no key \"wait\" here, only name, parts,"},
      {"weight: 1", "", ":3: each item of assignments needs the key \"weight\""},
      {"weight: 1", "weight: much", ":6: weight must be a number from 0 to 1000"},
      {"weight: 1", "due: 2027-02-15", ":6: due appears twice"},
      {"02-14", "02-30", ":5: due must be a date"},
      {"02-21", "02-13", ":9: this date is before the previous deadline"},
      {"start", "timezone: Europe/Berlim\nstart", ":1: timezone must be AoE, UTC, or a zone"},
      {"start", "timezone: localtime\nstart", ":1: timezone must be"},
      {"    weight: 1", "\tweight: 1", ":6: this line is indented with a tab"},
      {"start", "late: {max_days: 1, free_days: 0, penalty: 0.1}\nstart",
       "write either 10% or 0.1%"},
      {"name: b", "name: a", ":7: an earlier assignment has this name"},
      {"[1b]", "[1z]", ":8: this tree has no stage or part \"1z\""},
      {"[1b]", "[1a]", ":8: 1a is assigned already"},
      {"[1b]", "[1b, 2a]", ":8: these parts belong to different stages"},
      {"[1b]", "[4b]", ":8: 4b needs 4a"},
      {"[1b]", "[1b]\n    hidden: [Election.*]", ":9: this assignment has no part or test"},
      {"parts: [1b]", "points: 0", ":8: points must be at least 1"},
      {"[1b]", "[1b]\n    exam: key.yaml", ":8: there is no key \"parts\" here, only name, exam,"},
      {"parts: [1b]", "points: 9\n    hidden: [1b]", ":9: there is no key \"hidden\" here"},
      {"[1b]", "[1b]\n    teams: [[x, y], [y, z]]", ":9: y is in a team already"},
      {"[1b]", "[1b]\n    corrections: {x: {points: 3}}", ":9: a correction needs a reason"}};

  const TemporaryFolder folder;
  const auto stages = lab::Project(OCTET_ROOT).stages();
  for (const auto& [before, after, message] : cases) {
    lab::write_file(folder.path() / "c",
                    std::string(right).replace(right.find(before), before.size(), after));
    const std::string error =
        error_of<lab::Failure>([&] { read_course(folder.path() / "c", stages); });
    EXPECT_PRED_FORMAT2(testing::IsSubstring, message, error);
  }
}

TEST(CourseFile, HasPercentSignsAccentsAndNoBreakSpaces) {
  const TemporaryFolder folder;
  lab::write_file(
      folder.path() / "c",
      "start: 2027-02-01\nlate: {max_days: 1, free_days: 0, penalty: 0.5 %}\n"
      "assignments:\n\u00a0 - {name:\u00a0Übung-1, parts: [1a], due: 2027-02-14, weight: 20%}");

  const Course course = read_course(folder.path() / "c", lab::Project(OCTET_ROOT).stages());
  EXPECT_EQ(course.late_penalty, 0.5);
  EXPECT_EQ(course.assignment("Übung-1").weight, 20);
}

TEST(PublicTests, IncludeAllOfOurs) {
  for (const lab::StageFolder& stage : lab::Project(OCTET_ROOT).stages())
    EXPECT_EQ(private_tests(OCTET_ROOT, lab::tests_of(OCTET_ROOT, stage)), TestNames())
        << public_tests_file;
}

TEST(CourseFile, ADayEndsAtMidnight) {
  EXPECT_EQ(TimeZone().read("2026-10-31").value(), TimeZone().read("2026-10-31 23:59:59"));
  EXPECT_EQ(TimeZone().read("2026-10-31 18:00 -0130").value(),
            TimeZone().read("2026-10-31T19:30Z"));
  EXPECT_FALSE(TimeZone().read("next friday"));
}

TEST(CourseFile, UsesTheCoursesTimeZone) {
  const TimeZone zone = TimeZone::named("America/New_York").value();
  setenv("TZ", "Asia/Tokyo", 1);
  EXPECT_EQ(TimeZone().read("2026-10-10"), zone.read("2026-10-11 11:59:59Z"));

  for (const auto& [due, a_day_later] : {std::pair("2026-10-31", "2026-11-01 23:59 -0500"),
                                         {"2026-10-31 01:30", "2026-11-01 01:30 -0500"},
                                         {"2050-07-01", "2050-07-02 23:59 -0400"},
                                         {"2027-03-13", "2027-03-14 23:59 -0400"},
                                         {"2027-03-13 02:30", "2027-03-14 03:30 -0400"}}) {
    EXPECT_EQ(to_string(zone.date_of(zone.read(due).value())), std::string(due, 10));
    EXPECT_EQ(zone.to_text(zone.add_days(zone.read(due).value(), 1)), a_day_later);
  }
}

}  // namespace
}  // namespace octet::plan
