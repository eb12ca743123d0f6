#pragma once

#include <string>

#include "tools/instructor/class/reports/class_results.h"
#include "tools/instructor/class/reports/similarity.h"

namespace octet::classroom {

/// Renders the staff's overview as a self-contained HTML page that links to each student's report.
std::string class_page(const Class& all, const SimilarCode& similar);

/// Renders the overview of an exam, or of an assignment that is graded by hand.
std::string class_page_of_marks(const plan::Assignment& assignment,
                                const plan::ByStudent<GradebookEntry>& entries);

}  // namespace octet::classroom
