#pragma once

#include <optional>

#include "tools/instructor/class/class_run.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/roster/enrollment.h"
#include "tools/shared/project/file_lock.h"

namespace octet::classroom {

/// The first phase of every run, during which we hold the lock on the term's records and match the
/// job's names to the roster. No record changes until accept() has checked them all.
class Intake {
 public:
  /// `job.root` must already be known to hold nothing but results.
  Intake(const lab::Project& project, Job& job);

  Enrollment& enrollment() { return *enrollment_; }

  /// Returns the marks that the job's assignment has so far.
  Marks saved_marks() const;

  /// Replaces the names in the job's course and assignment by labels.
  void resolve_course();

  /// Saves the roster and, if the job closes the assignment, confirms its last list. Throws
  /// lab::Failure if any name has failed to match.
  void accept();

  /// Both of the above, for a run that reads no submissions.
  void accept_course() {
    resolve_course();
    accept();
  }

  /// Records a lab's submissions, and returns the students who have one. Sets `unfetched` to those
  /// whose repositories were too slow.
  plan::Names collect(Budgets& budgets, std::vector<Student>& unfetched);

 private:
  std::vector<Student> read_submissions();
  void check_for_namesakes(const std::vector<Student>& listed);
  void check_for_renaming(const std::vector<Student>& listed);

  const lab::Project& project_;
  Job& job_;
  const RecordsFolder folder_{job_.root};
  const lab::FileLock lock_{project_, folder_.lock_file().c_str(), "with the records"};
  Records records_;
  std::optional<Enrollment> enrollment_;
};

}  // namespace octet::classroom
