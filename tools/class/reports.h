#pragma once

#include <string>
#include <vector>

#include "tools/class/results_folder.h"
#include "tools/class/roster.h"

namespace octet::classroom {

/// Writes the tables and pages of a class, with the students of earlier runs who are not in `all`.
/// `formats` are the platforms that get a table. Those that have one already get a new one.
void write_reports(Class all, const ResultsFolder& results,
                   const std::vector<std::string>& formats);

}  // namespace octet::classroom
