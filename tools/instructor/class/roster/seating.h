#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/student/plan/course.h"

namespace octet::classroom {

/// Reads the students who take an exam, and returns a distinct folder name for each, in the file's
/// order. Given the term's `results`, everyone must match exactly one student on its roster. Throws
/// lab::Failure with the lines that are wrong.
std::vector<std::string> read_seating(const std::filesystem::path& file, const plan::Course& course,
                                      const std::filesystem::path& results);

}  // namespace octet::classroom
