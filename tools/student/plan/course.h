#pragma once

#include <expected>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/points.h"
#include "tools/student/plan/schedule.h"
#include "tools/student/plan/timestamp.h"

/// The course file used by ./lab plan, release and grade-class, as documented in docs/course.yaml.
namespace octet::plan {

/// Students as the course file names them, until ./lab grade-class has looked them up on its
/// roster.
using Names = std::set<std::string>;
template <class Value>
using ByStudent = std::map<std::string, Value>;

/// Students who submit together, or a single student who works alone.
using Team = Names;

struct Extension {
  Timestamp due;
  std::string where;  // "course.yaml:31"
};

/// Takes an assignment out of a student's total.
struct Excusal {
  std::string where;
};

/// Manual override that the staff has applied to a submission.
struct Correction {
  std::optional<double> points = {};  // replaces the score from the tests
  /// Replaces the computed number of late days, for example to forgive a late submission or to
  /// settle one that has no date.
  std::optional<int> late_days = {};
  std::string reason;
  std::string where;
  std::string student = {};
};

/// No number of days in a course can exceed this.
inline constexpr int max_days_in_term = 365;

/// An exam awards one point for each of a student's bugs.
inline constexpr int exam_points = 3;

enum class AssignmentKind {
  lab,     // parts of one stage that are due together
  exam,    // a debugging exam, which has no teams or late days
  by_hand  // the staff enters the scores
};

/// One column of the gradebook.
struct Assignment {
  std::string name = {};        // also used as a folder name
  lab::StageFolder stage = {};  // restricted to a lab's parts, and otherwise empty
  Timestamp due = Timestamp::max();
  TimeZone zone = {};     // the course's time zone
  int max_late_days = 0;  // work submitted after this many late days is ignored
  double weight = 0;
  std::vector<std::string> hidden = {};  // tests kept secret: "4e", "Reads.*", "reads_test.cc"
  std::vector<Team> teams = {};
  ByStudent<Extension> extensions = {};
  ByStudent<Correction> corrections = {};
  std::set<std::string> accepted = {};  // hashes of commits and uploads with trusted dates
  AssignmentKind kind = AssignmentKind::lab;
  int points = 0;                       // unless it is a lab
  std::filesystem::path exam_key = {};  // an exam's key.yaml
  std::string teams_where = {};         // "course.yaml:31"
  ByStudent<Excusal> excused = {};

  bool has_deadline() const { return due != Timestamp::max(); }

  /// Returns the student's team from the course file, defaulting to a team of one.
  Team team_of(const std::string& student) const;

  /// Returns the team's deadline followed by the end of each late day. If members have extensions,
  /// the latest one applies to the whole team.
  std::vector<Timestamp> cutoffs_for(const Team& team) const;

  /// Returns the student's correction, falling back to that of a partner in `teams` and then to an
  /// empty one.
  Correction correction_for(const std::string& student) const;

  /// The points that count as 100%.
  int full_points() const { return points + stage.points(); }

  /// The most that a student can earn, including challenges.
  double max_points() const;

  /// Checks that all extensions and late days have passed at `time`, and otherwise explains why
  /// submissions are still possible.
  std::expected<void, std::string> check_closed(Timestamp time) const;
};

struct Course {
  std::filesystem::path file = {};  // empty when grading without a course file
  Date start = {};
  std::vector<Date> breaks = {};             // a day in each week without work
  std::string hand_in = {};                  // tells students where to submit, in Markdown
  std::optional<TimeZone> zone = {};         // if the file specifies one
  Names dropped = {};                        // students who have left the course
  std::vector<Assignment> assignments = {};  // sorted by deadline; at least one is a lab
  int free_late_days = 0;                    // per student for the whole term
  double late_penalty = 0;                   // percent per late day beyond the free ones
  bool hints = true;                         // whether releases support ./lab hint
  bool leaderboard = false;                  // whether the class report ranks the measures
  bool tutor_instructions = false;           // whether releases tell AI assistants to tutor
  /// The most that a part can earn after a safety violation, in percent of its points; 100 disables
  /// the cap.
  int safety_cap = grading::default_safety_cap;
  std::filesystem::path roster = {};        // the file that lists the students, if there is one
  std::filesystem::path repositories = {};  // likewise for their URLs, unless the roster has them
  std::filesystem::path results = {};       // the folder of the term's records and reports
  std::filesystem::path releases = {};      // the students' tree
  std::string text = {};                    // the contents of `file`

  /// Throws lab::UsageError if no assignment has this name.
  const Assignment& assignment(const std::string& name) const;

  /// The ids of the parts of all assignments.
  std::vector<std::string> parts() const;
};

/// Throws lab::Failure with the line number of the first error.
Course read_course(const std::filesystem::path& file, const std::vector<lab::StageFolder>& stages);

/// Reads the file given by --course. If `option` is empty, reads course.yaml in the current folder,
/// or returns nullopt if that does not exist.
std::optional<Course> find_course(const std::string& option, const lab::Project& project);

}  // namespace octet::plan
