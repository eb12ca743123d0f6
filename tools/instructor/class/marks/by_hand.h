#pragma once

#include "tools/instructor/class/class_run.h"

namespace octet::classroom {

/// Enters the scores from the CSV files in `job.sources` into the gradebook. Their columns are
/// `student` and `points`, and optionally `late_days` and `comment`. Students without a score in
/// these files keep the one that they have. Throws lab::Failure, without changing anything, if a
/// name is unknown, a score is impossible, or a student has two. Only `job.regrade` lets a score
/// replace a different one from an earlier run.
void grade_by_hand(const lab::Project& project, const Job& job);

}  // namespace octet::classroom
