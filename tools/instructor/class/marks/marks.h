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
  KnownStudents(const plan::Course& course, const std::filesystem::path& results);

  const plan::Names& names() const { return names_; }

  /// Explains why `name` can't have a mark, or returns "" if it can.
  std::string problem_with(const std::string& name) const;

 private:
  plan::Names names_;
};

/// Returns the marks that the job's assignment has so far.
Marks saved_marks(const Job& job);

/// Prints a line for each student whose points differ between `before` and `after`.
void print_changed_marks(const Marks& before, const Marks& after);

/// Adds marks for the job's assignment to the records.
void save_marks(const lab::Project& project, const Job& job, const Marks& marks);

}  // namespace octet::classroom
