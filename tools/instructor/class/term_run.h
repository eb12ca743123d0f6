#pragma once

#include "tools/instructor/class/class_run.h"

namespace octet::classroom {

/// Does whatever is due: takes a snapshot of the repositories in `job.sources`, grades each lab
/// whose deadline has passed and whose grades aren't settled, and ends with what the staff has to
/// do. Ignores `job.assignment`. If a step fails, we continue with the others and then rethrow.
void run_term(const lab::Project& project, Job job);

}  // namespace octet::classroom
