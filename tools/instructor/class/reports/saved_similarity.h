#pragma once

#include <filesystem>
#include <string>

#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/reports/similarity.h"

namespace octet::classroom {

/// Loads the students' code from the records in `term` and compares it, unless `results` has the
/// outcome for the same versions and `setup`.
SimilarCode similar_code_in(Class all, const lab::Project& project,
                            const std::filesystem::path& term, const ResultsFolder& results,
                            const std::string& setup);

}  // namespace octet::classroom
