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
  plan::Timestamp committed = {};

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
  std::set<std::string> remotes = {};         // those that are listed now
  plan::Names shares_with = {};      // classmates outside her declared team who have the same work
  std::string late_commit = {};      // the newest one after the last cutoff
  plan::Timestamp known_until = {};  // the records might not include work after this time
  std::string problem = {};          // why we could not read or grade all of it
  std::vector<std::string> warnings = {};  // for the staff
  plan::Timestamp last_fetch = {};         // when we last tried to fetch anyone's repository
  plan::Timestamp class_collected = {};    // when we last collected anyone's work for grading
  std::string absence = {};                // what we lack, if there are no versions
  bool is_excused = false;
  Publication publication = {};  // of this student
};

/// Counts the snapshots that `history` has searched, and the following ones that show nothing new.
std::size_t snapshots_covered(const History& history, const std::vector<Snapshot>& snapshots);

/// Returns the transitive closure of partnerships from the course file and platform groups. Sharing
/// a repository doesn't make a team, because anyone can hand in a classmate's URL.
plan::Team whole_team(const std::string& student, const plan::Assignment& assignment,
                      const Records& records);

struct Remotes {
  std::set<std::string> current, all;
};

/// Returns the team's URLs for the assignment and, if there are any, all that it has had this term.
Remotes remotes_of(const plan::Team& team, const plan::Assignment& assignment,
                   const Records& records);

/// Collects every upload by `student`'s team for an assignment, which has to be in `records`, and
/// every commit in `scores.histories` that isn't too late. Neither further work, nor a later
/// deadline, nor a new URL ever removes a version, makes it later, or weakens its evidence.
TeamWork work_of(const std::string& student, const plan::Assignment& assignment,
                 const Records& records, const RawScores& scores);

/// Calls work_of() for everyone on the roster, and also finds the work that they share.
plan::ByStudent<TeamWork> work_of_class(const plan::Assignment& assignment, const Records& records,
                                        const RawScores& scores);

/// Returns when we last collected anyone's work for an assignment that is in `records`.
plan::Timestamp last_collection(const std::string& assignment, const Records& records);

/// Returns what has been published about the student's grade, if anything.
Publication publication_of(const std::string& student, const plan::Assignment& assignment,
                           const Records& records);

/// Returns a phrase such as "first seen 2027-02-15 02:05, 2 hours after the deadline".
std::string first_seen(const Version& version, const TeamWork& work, const plan::TimeZone& zone);

/// Explains that the assignment has to be graded again.
std::string why_stale(const plan::Assignment& assignment);

/// Returns everyone on the roster who hasn't dropped the course.
plan::Names students_of(const plan::Course& course, const Records& records);

}  // namespace octet::classroom
