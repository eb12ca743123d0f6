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

/// A commit or an upload, together with a date at which it may have been handed in. A commit whose
/// date we can't verify appears twice: as of that date, and as of when we first saw it.
struct Version {
  std::string id = {};  // equal IDs imply equal scores
  int late_days = 0;    // max_late_days + 1 for an upload after the last cutoff
  Evidence evidence = Evidence::observed;

  std::string remote = {};  // empty for an upload
  std::string commit = {};
  int claimed_late_days = 0;  // by the commit's date, which a snapshot may have refuted

  std::string uploader = {};
  Upload upload = {};

  plan::Timestamp seen = {};  // when we first fetched the commit or collected the upload

  bool is_undated() const { return remote.empty() && upload.time == plan::Timestamp(); }
  const std::string& hash() const { return remote.empty() ? upload.digest : commit; }
};

/// What a student and her partners have submitted for an assignment.
struct TeamWork {
  plan::Team team = {};                       // includes the student
  std::vector<plan::Timestamp> cutoffs = {};  // the deadline, and the end of each late day
  std::vector<Version> versions = {};         // each source's oldest first
  std::set<std::string> remotes = {};
  std::string late_commit = {};            // the newest one after the last cutoff
  plan::Timestamp known_until = {};        // the records might not include work after this time
  std::string problem = {};                // why we could not read or grade all of it
  std::vector<std::string> warnings = {};  // for the staff
  plan::Timestamp last_fetch = {};         // when we last tried to fetch anyone's repository
  std::string why_missing = {};            // why we suspect that we were never given her work
};

/// Collects every upload by `student`'s team for an assignment, which has to be in `records`, and
/// every commit in `scores.histories` that isn't too late. Neither further work nor a later
/// deadline ever removes a version, makes it later, or weakens its evidence.
TeamWork work_of(const std::string& student, const plan::Assignment& assignment,
                 const Records& records, const RawScores& scores);

/// Explains that the assignment has to be graded again.
std::string why_stale(const plan::Assignment& assignment);

/// Returns the students who have submitted anything or have a mark, and their partners, except
/// those who have dropped the course.
plan::Names students_of(const plan::Course& course, const Records& records);

}  // namespace octet::classroom
