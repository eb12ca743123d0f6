#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"
#include "tools/shared/submission/submission.h"
#include "tools/student/plan/course.h"

/// Reads a class's submissions for ./lab grade-class.
namespace octet::classroom {

/// The work that a student submitted for one deadline.
struct Attempt {
  lab::SolutionFiles files = {};             // the starter, overlaid with the student's files
  std::set<std::string> own = {};            // names in `files` that the student submitted
  std::set<std::string> replaced = {};       // see lab::perhaps_replaced()
  std::string remarks = {};                  // notes on the commit and on missing or rejected files
  std::string signs = {};                    // suspicious code found in the source
  std::string problem = {};                  // why the attempt can't be graded
  bool is_readable = true;                   // false if `problem` isn't the student's fault
  std::string commit = {};                   // empty for uploads
  std::optional<plan::Timestamp> time = {};  // upload time, if the platform provides it
  bool is_marked_late = false;               // whether Canvas flagged the upload as late
  bool is_ambiguous = false;                 // unreadable because it has several solutions

  /// For each part's folder, why `files` might lack work that the student has done on it.
  std::map<std::string, std::string> doubts = {};
};

struct Student {
  std::string name;
  std::vector<Attempt> attempts = {};  // oldest first
  plan::Team team = {};                // includes this student
  std::set<std::string> remotes = {};  // git repository URLs
  plan::Timestamp collected = {};      // upper bound on when the uploads were downloaded
};

/// Calls `unpack` with a scratch directory and reads the submission from the folder that it
/// returns. Exceptions are reported via Attempt::problem, except that a full disk is rethrown.
Attempt read_attempt(
    const lab::StageFolder& stage,
    const std::function<std::filesystem::path(const std::filesystem::path&)>& unpack);

/// Reads the submissions in `sources`, which should be in deadline order. Each source is either a
/// folder or archive with one folder or archive per student, or a text file listing git
/// repositories, which we don't fetch yet. `is_of_course` selects student names that are stable
/// across assignments. Throws lab::Failure if a source is empty or contains a name twice.
std::vector<Student> read_class(const lab::StageFolder& stage,
                                const std::vector<std::filesystem::path>& sources,
                                bool is_of_course = false);

}  // namespace octet::classroom
