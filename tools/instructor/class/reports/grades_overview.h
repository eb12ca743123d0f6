#pragma once

#include <string>

#include "tools/instructor/class/gradebook/gradebook.h"

/// The parts of a class page that come from the gradebook.
namespace octet::classroom {

/// Renders the title, how many grades have each status, and the list of those that wait.
std::string grades_overview(const std::string& assignment, int full_points,
                            const plan::ByStudent<GradebookEntry>& entries);

/// Render the first cells of the table of all students.
std::string grade_titles();
std::string grade_cells(const std::string& student, const GradebookEntry& entry);

}  // namespace octet::classroom
