#pragma once

#include <set>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/records.h"

/// Determines from the records which versions of a student's work are eligible for grading.
namespace octet::classroom {

/// Our grounds for believing that a version existed by its cutoff.
enum class Evidence {
  observed,   // timestamped by the platform, or seen at most an hour after the cutoff
  first_run,  // seen later, but in the first collection since the deadline
  none        // ignored unless the staff accepts it
};

/// One version of a student's work: either an upload, or the last commit before a cutoff in one
/// snapshot of the repository.
struct Version {
  std::string id = {};  // equal IDs imply equal scores
  int late_days = 0;    // max_late_days + 1 if past the last cutoff
  Evidence evidence = Evidence::observed;

  std::string remote = {};  // empty for an upload
  std::size_t snapshot = 0;
  plan::Timestamp cutoff = {};

  std::string uploader = {};
  Upload upload = {};

  plan::Timestamp seen = {};  // when we took the snapshot or first collected the upload

  bool is_undated() const { return remote.empty() && upload.time == plan::Timestamp(); }
};

/// What a student and her partners have submitted for an assignment.
struct TeamWork {
  plan::Team team = {};                       // includes the student
  std::vector<plan::Timestamp> cutoffs = {};  // the deadline, and the end of each late day
  std::vector<Version> versions = {};
  plan::Timestamp known_until = {};        // the records might not include work after this time
  std::string problem = {};                // why we could not read the submission
  std::vector<std::string> warnings = {};  // for the staff
};

/// Collects the versions submitted by `student`'s team for an assignment, which has to be in
/// `records`. We resolve each cutoff using the first snapshot taken after it, which prevents later
/// pushes from meeting the cutoff by backdating. Work discarded by a force push remains eligible.
TeamWork work_of(const std::string& student, const plan::Assignment& assignment,
                 const Records& records);

/// Returns the students who have submitted anything or have a mark, and their partners, except
/// those who have dropped the course.
plan::Names students_of(const plan::Course& course, const Records& records);

}  // namespace octet::classroom
