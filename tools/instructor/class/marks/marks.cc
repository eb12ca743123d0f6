#include "tools/instructor/class/marks/marks.h"

#include <fmt/format.h>

#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/shared/system/errors.h"
#include "tools/shared/system/file_lock.h"

namespace octet::classroom {

KnownStudents::KnownStudents(const Job& job) {
  if (has_results(job.root)) names_ = students_of(job.course, RecordsFolder(job.root).read());
  if (names_.empty()) {
    throw lab::Failure(
        fmt::format("{} has no students yet, so we can't check their names; collect a lab first, "
                    "or name the term's folder with --out",
                    job.root.string()));
  }
  names_.insert(job.course.dropped.begin(), job.course.dropped.end());
}

std::string KnownStudents::problem_with(const std::string& name) const {
  if (names_.contains(name)) return {};
  return fmt::format("gradebook.csv has no student named \"{}\"", printable_line(name));
}

void save_marks(const lab::Project& project, const Job& job, const Marks& marks) {
  const RecordsFolder folder(job.root);
  const lab::FileLock lock(project, folder.lock_file().c_str(), "with the records");
  folder.add_marks(job.assignment.name, marks);
}

}  // namespace octet::classroom
