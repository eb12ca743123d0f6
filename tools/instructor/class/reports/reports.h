#pragma once

#include "tools/instructor/class/class_run.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/reports/class_results.h"
#include "tools/instructor/class/reports/similarity.h"

/// Writes a term's tables and pages, which are a function of its records and saved scores.
namespace octet::classroom {

/// Ends a run: writes the tables, the pages of the job's assignment and those of any other whose
/// grades have changed, and prints the list of what waits for the staff.
Books write_all_reports(const lab::Project& project, const Job& job, const News& news);

/// Writes the tables and these students' reports, while the others are still being graded.
void write_early_reports(const lab::Project& project, const Job& job, const News& news,
                         const plan::Names& students);

/// Writes results.csv and the HTML reports for a lab.
void write_pages(const Class& all, const SimilarCode& similar, const ResultsFolder& results);

}  // namespace octet::classroom
