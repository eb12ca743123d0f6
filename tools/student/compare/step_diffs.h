#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"
#include "tools/student/compare/step_changes.h"

/// Derives what each step of a lesson changes in our solution from the part's checkpoints.
namespace octet::compare {

/// Returns the changes of each step, or nothing if the part has no checkpoints. Throws
/// std::runtime_error if they don't match our solution.
std::vector<StepChanges> step_diffs(const lab::StageFolder& stage, const lab::Part& part);

/// Writes a part's diffs into a students' `tree`, which doesn't get the checkpoints themselves.
void release_step_diffs(const lab::StageFolder& stage, const lab::Part& part,
                        const std::filesystem::path& tree);

/// Removes the comment above each function that differs from its `finished` version, since the
/// comment describes that version. It thus appears in the step that completes the function.
std::string without_premature_comments(const std::string& source, const std::string& finished);

}  // namespace octet::compare
