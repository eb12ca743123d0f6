#pragma once

#include "tools/instructor/class/class_run.h"

namespace octet::classroom {

/// Enters the scores from the tables in `job.sources` (score_table.h) into the gradebook. Students
/// without a score in these files keep the one that they have. Throws lab::Failure, without
/// changing anything, if a name is unknown, a score is impossible, or a student has two. Only
/// `job.regrade` lets a score replace a different one from an earlier run.
void grade_by_hand(const lab::Project& project, Job job);

}  // namespace octet::classroom
