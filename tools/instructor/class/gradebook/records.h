#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/instructor/class/roster/roster.h"
#include "tools/student/plan/course.h"

/// Records of what we observed during a term and when, independent of any deadline or policy.
namespace octet::classroom {

struct Branch {
  std::string name = {};    // such as "main"
  std::string commit = {};  // hash of the tip
  bool operator==(const Branch&) const = default;
};

/// The state of a repository when we fetched it.
struct Snapshot {
  plan::Timestamp time = {};          // when the fetch started
  std::vector<Branch> branches = {};  // most recently changed first
  bool is_rewritten = false;          // a branch has lost commits since the previous snapshot
};

struct RepositoryRecord {
  std::vector<Snapshot> snapshots = {};  // oldest first
  std::string problem = {};              // why the latest fetch failed
};

/// Submission that arrived as a directory or an archive rather than via git.
struct Upload {
  std::string digest = {};      // content hash
  plan::Timestamp time = {};    // upload time from the platform, or the epoch if unknown
  bool is_marked_late = false;  // Canvas flags late uploads without saying how late
  bool operator==(const Upload&) const = default;
};

/// What one student has submitted for one assignment.
struct StudentRecord {
  std::set<std::string> remotes = {};
  std::set<std::string> former_remotes = {};               // which later lists have replaced
  std::vector<Upload> uploads = {};                        // oldest first
  std::map<std::string, plan::Timestamp> first_seen = {};  // by upload digest
  plan::Team group = {};                                   // her group on the learning platform
  plan::Timestamp collected = {};                          // `uploads` is complete up to this time
  std::string problem = {};  // why the latest upload could not be read
  std::string account = {};  // such as "Moodle participant 17", which tells namesakes apart
  std::string list = {};     // the file that gave us `remotes`
};

using AssignmentRecord = plan::ByStudent<StudentRecord>;

/// A student's result in an exam, or in an assignment that is graded by hand.
struct Mark {
  double points = 0;
  int late_days = 0;
  std::string comment = {};                // for the student
  std::string problem = {};                // why there is no result yet
  plan::Timestamp time = {};               // when we recorded it
  bool is_absent = false;                  // if so, `problem` says what we lack
  std::vector<std::string> ungraded = {};  // as in RawScore
  std::string partner = {};                // if set, her mark counts instead of this one
  bool is_excused = false;
};
using Marks = plan::ByStudent<Mark>;

/// A grade that has appeared in the gradebook, with its evidence.
struct PublishedGrade {
  plan::Timestamp time = {};
  double points = 0;
  std::string rule = {};
  double raw_points = 0;  // before any penalty or correction
  std::string commit = {};
  std::string file = {};  // see RawScore
  int full_points = 0;
  int free_days = 0;
  bool is_excused = false;
};

/// What we have told the staff about one student's grade for one assignment, and their answers.
struct Publication {
  std::vector<PublishedGrade> grades = {};                // oldest first, each with other points
  std::set<std::string> shown = {};                       // the keys of the last list's questions
  std::map<std::string, plan::Timestamp> confirmed = {};  // by key
  plan::Timestamp final_since = {};                       // set while the last grade is final

  const PublishedGrade* final_grade() const {
    return final_since == plan::Timestamp() || grades.empty() ? nullptr : &grades.back();
  }

  /// If the points are those of the last grade, only its evidence changes.
  void add(PublishedGrade grade) {
    if (!grades.empty() && grades.back().points == grade.points &&
        grades.back().is_excused == grade.is_excused) {
      grade.time = grades.back().time;
      grades.pop_back();
    }
    grades.push_back(std::move(grade));
  }
};
using Publications = std::map<std::string, plan::ByStudent<Publication>>;  // by assignment

struct Records {
  std::map<std::string, RepositoryRecord> repositories = {};  // by remote, for all assignments
  std::map<std::string, AssignmentRecord> assignments = {};   // by name
  std::set<plan::Timestamp> fetches = {};                     // when we tried to fetch repositories
  std::map<std::string, std::set<plan::Timestamp>> runs = {};  // collection times, by assignment
  std::map<std::string, Marks> marks = {};                     // by assignment
  Roster roster = {};
  Publications publications = {};
};

/// Test score for one version of a student's work, before any penalty.
struct RawScore {
  double points = 0;
  bool is_upper_bound = false;  // we have run only enough tests to rule this version out
  std::string problem = {};     // why no tests ran, if none did
  std::string commit = {};
  std::string file = {};     // test results, relative to the term's folder
  std::string remarks = {};  // notes on files, which can explain a zero
  std::string warning = {};  // for the staff, if this version counts
  std::string comment = {};  // from a Mark
  bool has_work = true;      // whether she has changed the code of the assignment's parts

  /// Her changes that no test has seen: mostly paths, and otherwise what kept us from grading them.
  std::vector<std::string> ungraded = {};

  std::string signs = {};          // see Attempt
  std::string feedback_file = {};  // like `file`, for the visible tests; it may not exist
};

struct Commit {
  std::string hash = {};
  plan::Timestamp authored = {};   // as claimed by the student
  std::size_t snapshot = 0;        // the first one that contains it
  plan::Timestamp committed = {};  // likewise a claim, but an amendment or a rebase updates it
};

/// The commits of one repository that might have changed a stage's solution.
struct History {
  std::vector<Commit> commits = {};  // oldest first
  std::size_t snapshots = 0;         // how many of them we have searched
};

/// Results of the latest grading run of an assignment, which can be recomputed from the records.
struct RawScores {
  std::map<std::string, RawScore> versions = {};  // by Version::id
  std::map<std::string, History> histories = {};  // by remote
  plan::ByStudent<std::string> unfinished = {};   // why we haven't graded all of her work
  plan::Names slow = {};                          // who has exceeded her budget
  std::string grader = {};                        // see grader_version()
  int safety_cap = grading::default_safety_cap;
  plan::Timestamp collected = {};  // the latest collection of anyone's work before this run
  std::string setup = {};          // a digest of all else that these scores depend on
  bool withholds_tests = false;    // if so, reports show only `visible_tests`
  std::set<std::string> visible_tests = {};
};

}  // namespace octet::classroom
