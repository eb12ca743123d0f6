#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/policy.h"

/// Computes grades by applying the course policy to the records, without reading files or the
/// clock. We consider a deadline to have passed once submissions have been collected after it.
namespace octet::classroom {

struct GradebookRow {
  std::vector<GradebookEntry> entries = {};  // one for each graded assignment
  std::optional<double> total = {};          // in percent; unset while any entry is pending
  int free_days_left = 0;
  bool is_final = false;  // every assignment of the course is
};

struct Gradebook {
  std::vector<const plan::Assignment*> assignments;  // graded assignments, in course order
  std::map<std::string, GradebookRow> rows;          // by student

  bool has(const std::string& assignment) const {
    return std::ranges::contains(assignments, assignment, &plan::Assignment::name);
  }

  /// Throws std::out_of_range if there is no such row or column.
  const GradebookEntry& entry(const std::string& student, const std::string& assignment) const;

  /// Returns everyone's entry for the assignment.
  plan::ByStudent<GradebookEntry> column(const std::string& assignment) const;
};

/// Whether publishing the entry would change the grade.
bool contradicts(const GradebookEntry& entry, const plan::Assignment& assignment,
                 const PublishedGrade& grade);

/// Returns the weighted mean in percent, or nullopt if an entry is pending or all are excused.
std::optional<double> total_of(const std::vector<GradebookEntry>& entries,
                               const std::vector<const plan::Assignment*>& assignments);

/// Computes the gradebook for the labs in `scores`, which is keyed by name, and for the other
/// assignments that have marks. Each student's free late days go where they raise her total the
/// most, so late work can never lower it. The result points into `course`.
///
/// A grade that is recorded as final stays so, unless we know that it would now have other points.
/// Its entry then shows those, which must not be published without the staff's consent (changes.h).
Gradebook make_gradebook(const plan::Course& course, const Records& records,
                         const std::map<std::string, RawScores>& scores);

}  // namespace octet::classroom
