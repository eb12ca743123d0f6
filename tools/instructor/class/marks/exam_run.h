#pragma once

#include "tools/instructor/class/class_run.h"

namespace octet::classroom {

/// Grades each NAME/bug-N in the job's one source folder, in parallel and skipping whatever has a
/// saved grade. A bug earns a point if all of its part's tests pass. Writes exam.csv, the gradebook
/// and the reports, in which a student whose folders are missing or unchanged keeps her earlier
/// result or is pending.
///
/// Throws lab::Failure before changing anything if a name is unknown, and lab::NoResult afterward
/// if we could grade only some of a student's folders.
void grade_exam(const lab::Project& project, Job job);

}  // namespace octet::classroom
