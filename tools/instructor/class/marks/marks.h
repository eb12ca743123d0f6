#pragma once

#include <string>

#include "tools/instructor/class/class_run.h"
#include "tools/instructor/class/gradebook/records.h"

/// Steps that exams share with assignments that are graded by hand.
namespace octet::classroom {

/// The names that a mark can have, which are those of the students whose labs we have collected.
class KnownStudents {
 public:
  /// Changes no file. Throws lab::Failure if we haven't collected any lab yet.
  explicit KnownStudents(const Job& job);

  /// Explains why `name` can't have a mark, or returns "" if it can.
  std::string problem_with(const std::string& name) const;

 private:
  plan::Names names_;
};

/// Adds marks for the job's assignment to the records.
void save_marks(const lab::Project& project, const Job& job, const Marks& marks);

}  // namespace octet::classroom
