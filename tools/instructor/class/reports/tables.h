#pragma once

#include <string>

#include "tools/instructor/class/reports/class_results.h"

namespace octet::classroom {

/// Formats the class's results and the gradebook as CSV files.

/// Returns results.csv, with each student's per-part scores and diagnostics.
std::string results_table(const Class& all);

/// Returns gradebook.csv, with the points per assignment, the weighted total and the status.
std::string gradebook_table(const Gradebook& book);

/// Returns registrar.csv, with each student's number and, once it is final, her total.
std::string registrar_table(const Gradebook& book, const Roster& roster);

/// Returns reasons.csv, which justifies each gradebook entry with the commit, result and rule used.
std::string reasons_table(const Gradebook& book);

}  // namespace octet::classroom
