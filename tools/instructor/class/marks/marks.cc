#include "tools/instructor/class/marks/marks.h"

#include <fmt/format.h>

#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/shared/system/errors.h"
#include "tools/shared/system/file_lock.h"

namespace octet::classroom {

KnownStudents::KnownStudents(const plan::Course& course, const std::filesystem::path& results) {
  if (has_results(results)) names_ = students_of(course, RecordsFolder(results).read());
  if (names_.empty()) {
    throw lab::Failure(
        fmt::format("{} has no students yet, so we can't check their names; collect a lab first, "
                    "or name the term's folder",
                    results.string()));
  }
  names_.insert(course.dropped.begin(), course.dropped.end());
}

std::string KnownStudents::problem_with(const std::string& name) const {
  if (names_.contains(name)) return {};
  return fmt::format("gradebook.csv has no student named \"{}\"", printable_line(name));
}

Marks saved_marks(const Job& job) {
  if (!std::filesystem::exists(job.root / "_records")) return {};
  return RecordsFolder(job.root).read().marks[job.assignment.name];
}

void print_changed_marks(const Marks& before, const Marks& after) {
  for (const auto& [student, mark] : after) {
    if (!before.contains(student)) continue;
    const Mark& old = before.at(student);
    if (old.problem.empty() && mark.problem.empty() && old.points != mark.points)
      fmt::print("{}: {} points (was {})\n", student, mark.points, old.points);
  }
}

void save_marks(const lab::Project& project, const Job& job, const Marks& marks) {
  const RecordsFolder folder(job.root);
  const lab::FileLock lock(project, folder.lock_file().c_str(), "with the records");
  folder.add_marks(job.assignment.name, marks);
}

}  // namespace octet::classroom
