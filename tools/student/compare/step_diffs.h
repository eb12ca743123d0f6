#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"

/// Shows what each step of a lesson adds to our solution, for ./lab compare --step.
namespace octet::compare {

/// Returns a unified diff for each step, or nothing if the part has no checkpoints. Throws
/// std::runtime_error if they don't match our solution.
std::vector<std::string> step_diffs(const lab::StageFolder& stage, const lab::Part& part);

/// Where a students' tree has the diff of a step, relative to the stage. Since it lies inside
/// reference/, it is exactly as secret as our solution.
inline std::filesystem::path released_step_diff(const lab::Part& part, int step) {
  return "reference/steps/" + part.id + "-" + std::to_string(step) + ".diff";
}

/// Writes a part's diffs into a students' `tree`, which doesn't get the checkpoints themselves.
void release_step_diffs(const lab::StageFolder& stage, const lab::Part& part,
                        const std::filesystem::path& tree);

/// Removes the comment above each function that differs from its `finished` version, since the
/// comment describes that version. It thus appears in the step that completes the function.
std::string without_premature_comments(const std::string& source, const std::string& finished);

}  // namespace octet::compare
