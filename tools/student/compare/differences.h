#pragma once

#include "tools/shared/project/project.h"
#include "tools/shared/project/sources.h"
#include "tools/student/compare/step_changes.h"

/// Shows differences with git, so that the user's pager, colors and diff tool apply.
namespace octet::compare {

/// Shows how to get from the student's files to `ours`. On a terminal, this opens her diff tool if
/// git has one.
void open_differences(const lab::Project& project, const lab::StageFolder& stage,
                      const lab::SolutionFiles& ours);

/// Shows what one step changes in our solution.
void show_changes(const lab::Project& project, const StepChanges& changes);

}  // namespace octet::compare
