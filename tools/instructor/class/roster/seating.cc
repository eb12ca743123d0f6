#include "tools/instructor/class/roster/seating.h"

#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/roster/enrollment.h"
#include "tools/instructor/class/roster/people.h"

namespace octet::classroom {
namespace {

Roster roster_in(const std::filesystem::path& results) {
  if (results.empty()) return {};
  if (!has_results(results)) throw lab::Failure(results.string() + " has no gradebook");

  const RecordsFolder records(results);
  records.migrate();
  return records.read_roster();
}

}  // namespace

std::vector<std::string> read_seating(const std::filesystem::path& file, const plan::Course& course,
                                      const std::filesystem::path& results) {
  Enrollment enrollment(roster_in(results), course);
  std::vector<std::string> seats;
  plan::Names seated;

  for (const ListedStudent& row : read_students(file)) {
    const std::string student = results.empty() ? enrollment.admit_listed(row.who, row.where)
                                                : enrollment.find(row.who, row.where);
    if (student.empty()) continue;
    if (student.starts_with('.')) enrollment.reject(row.where, "a name can't begin with a dot");
    if (!seated.insert(student).second) enrollment.reject(row.where, student + " appears twice");
    seats.push_back(student);
  }
  enrollment.check();
  return seats;
}

}  // namespace octet::classroom
