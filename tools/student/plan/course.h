#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/points.h"
#include "tools/student/plan/schedule.h"
#include "tools/student/plan/timestamp.h"

/// The course file, which ./lab plan, release and grade-class read. docs/course.yaml explains it.
namespace octet::plan {

/// Orders names so that all spellings of a student are equivalent. It ignores case, and compares
/// only the platform's id in "Ann Lee (ann@example.org)" or "leeann (12345)".
struct NameOrder {
  bool operator()(const std::string& one, const std::string& other) const;
};
using Names = std::set<std::string, NameOrder>;
template <class Value>
using ByStudent = std::map<std::string, Value, NameOrder>;

/// Students who hand in together. A student who works alone is a team of one.
using Team = Names;

struct Extension {
  Timestamp due;
  std::string where;  // "course.yaml:31"
};

/// What the staff has decided by hand about a submission.
struct Correction {
  std::optional<double> points = {};  // replaces the points of the tests
  std::optional<int> late_days = {};  // dates an undated submission, or forgives a late one
  std::string reason;
  std::string where;
  std::string student = {};
};

/// Parts of one stage that are due together.
struct Assignment {
  std::string name = {};        // also that of a folder
  lab::StageFolder stage = {};  // as if the course left out all other parts
  Timestamp due = Timestamp::max();
  TimeZone zone = {};     // that of the course
  int max_late_days = 0;  // later work does not count
  double weight = 0;
  std::vector<std::string> hidden = {};  // tests kept secret: "4e", "Reads.*", "reads_test.cc"
  std::vector<Team> teams = {};
  ByStudent<Extension> extensions = {};
  ByStudent<Correction> corrections = {};
  std::set<std::string> accepted = {};  // hashes of commits and uploads with trusted dates

  bool has_deadline() const { return due != Timestamp::max(); }

  /// The team that the file gives this student.
  Team team_of(const std::string& student) const;

  /// The team's deadline, which is the latest extension of a member, and the end of each late day.
  std::vector<Timestamp> cutoffs_for(const Team& team) const;

  /// The student's own, or else that of a partner. It is empty if there is none.
  Correction correction_for(const std::string& student, const Team& team) const;

  /// The points of all parts, including challenges.
  double max_points() const;

  /// Says until when somebody can still submit. Empty after the last late day of the last
  /// extension.
  std::string why_open(Timestamp time) const;
};

struct Course {
  std::filesystem::path file = {};  // empty if a stage is graded without one
  Date start = {};
  std::optional<TimeZone> zone = {};             // if the file names one
  Names dropped = {};                            // students who have left the course
  std::vector<Assignment> assignments = {};      // at least one, in the order of their deadlines
  int free_late_days = 0;                        // for each student, in the whole term
  double late_penalty = 0;                       // in percent, for each further day
  bool hints = true;                             // a release has the hints of ./lab hint
  bool leaderboard = false;                      // the class's page ranks the measures
  bool tutor_instructions = false;               // a release asks coding assistants to tutor
  int safety_cap = grading::default_safety_cap;  // in percent; 100 disables it

  /// Throws lab::UsageError if no assignment has this name.
  const Assignment& assignment(const std::string& name) const;

  /// The ids of the parts of all assignments.
  std::vector<std::string> parts() const;
};

/// Throws lab::Failure with the line of the first mistake.
Course read_course(const std::filesystem::path& file, const std::vector<lab::StageFolder>& stages);

/// Reads the file that --course names. If `option` is empty, reads course.yaml in the current
/// folder, and returns nothing if that does not exist.
std::optional<Course> find_course(const std::string& option, const lab::Project& project);

}  // namespace octet::plan
