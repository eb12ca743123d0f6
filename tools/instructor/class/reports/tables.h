#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/instructor/class/reports/roster.h"

namespace octet::classroom {

/// Formats the class's results and the gradebook as CSV files.

/// Returns results.csv, with each student's per-part scores and diagnostics.
std::string results_table(const Class& all);

/// Lists the scores that differ from an `earlier` results.csv, such as "ann: 90 points (was 80)".
std::vector<std::string> changed_scores(const Class& all, const std::string& earlier);

/// Returns gradebook.csv, with the points per assignment, the weighted total and the status.
std::string gradebook_table(const Gradebook& book);

/// Returns reasons.csv, which justifies each gradebook entry with the commit, result and rule used.
std::string reasons_table(const Gradebook& book);

/// Current grades for a learning platform, omitting students who have none. We leave out the
/// total because platforms compute their own and would mistake ours for another assignment.
struct Sheet {
  std::vector<std::pair<std::string, int>> columns = {};      // title and maximum points
  std::map<std::string, std::vector<std::string>> rows = {};  // by student; a cell can be empty
  bool is_worksheet = false;  // use Moodle's grading worksheet format
};
Sheet sheet_of(const Gradebook& book);

/// Formats a Canvas gradebook import, which identifies students by numeric ID or login.
std::string canvas_table(const Sheet& sheet);

/// Formats the grades using the same columns as Gradescope's export.
std::string gradescope_table(const Sheet& sheet);

/// Formats a Moodle grading worksheet or, for a whole course, a gradebook import. Worksheets
/// identify students by the participant numbers in their upload names.
std::string moodle_table(const Sheet& sheet);

/// Maps each platform's name to one of the three formatters above.
const std::map<std::string, std::string (*)(const Sheet&)>& tables_for_platforms();

}  // namespace octet::classroom
