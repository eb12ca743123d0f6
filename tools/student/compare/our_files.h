#pragma once

#include <vector>

#include "tools/shared/grading/grades.h"
#include "tools/shared/project/sources.h"
#include "tools/student/compare/step_changes.h"

/// Selects the files of our solution that a student should compare with hers.
namespace octet::compare {

/// Returns the changes of each step, or nothing unless has_steps().
std::vector<StepChanges> read_steps(const lab::Project& project, const lab::StageFolder& stage,
                                    const lab::Part& part);

/// Returns our version of every file that the part touches, which includes those that its `steps`
/// change in other folders. A file that only the student has is empty.
///
/// If a later part continues in the same files, we leave its code out until her `grade` shows that
/// she has begun it.
lab::SolutionFiles our_files(const lab::StageFolder& stage, const lab::Part& part,
                             const std::vector<StepChanges>& steps, const lab::Grade& grade);

}  // namespace octet::compare
