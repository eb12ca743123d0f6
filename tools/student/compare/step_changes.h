#pragma once

#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "graders/catalog/checkpoints.h"
#include "tools/shared/project/project.h"

/// What each step of a lesson changes in our solution. step_diffs.h derives this from the
/// checkpoints, and a release gives students the result.
namespace octet::compare {

struct FileChange {
  std::string before;
  std::string after;

  NLOHMANN_DEFINE_TYPE_INTRUSIVE(FileChange, before, after)
};

/// By the file's path within a solution, such as "election/raft.h".
using StepChanges = std::map<std::string, FileChange>;

/// Where a students' tree has the changes of a step, relative to the stage. Since the file lies
/// inside reference/, it is exactly as secret as our solution.
inline std::filesystem::path released_step_diff(const lab::Part& part, int step) {
  return "reference/steps/" + part.id + "-" + std::to_string(step) + ".json";
}

/// Whether this tree has our solution to the part, divided into steps.
inline bool has_steps(const lab::StageFolder& stage, const lab::Part& part) {
  return exists(stage.folder / released_step_diff(part, 1)) ||
         exists(stage.grader() / part.folder / variants::checkpoints_file);
}

}  // namespace octet::compare
