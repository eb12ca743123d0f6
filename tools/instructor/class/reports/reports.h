#pragma once

#include "tools/instructor/class/class_run.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/reports/roster.h"

namespace octet::classroom {

/// Writes the report of each student in `some`, and returns a line for each one that failed.
std::string write_student_pages(const Class& some, const ResultsFolder& results);

/// Writes results.csv and the HTML reports for a class.
void write_pages(const Class& all, const ResultsFolder& results);

/// Writes each student's report for an exam, or for an assignment that is graded by hand.
void write_mark_pages(const Gradebook& book, const Job& job);

/// Recomputes the gradebook from the records and the saved scores, and writes its tables. Prints
/// this assignment's warnings and every entry that isn't final. Throws lab::Failure if a correction
/// refers to an unknown student.
Gradebook write_gradebook(const lab::Project& project, const Job& job);

/// Like write_gradebook(), but prints nothing.
Gradebook refresh_gradebook(const lab::Project& project, const Job& job);

}  // namespace octet::classroom
