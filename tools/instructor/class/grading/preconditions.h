#pragma once

#include <vector>

#include "tools/instructor/class/submissions/handed_in.h"
#include "tools/shared/project/project.h"

/// Checks for common instructor mistakes, each of which throws lab::Failure with an explanation.
namespace octet::classroom {

/// Checks that the tree contains the earlier stages' references that this stage requires.
void check_tree(const lab::Project& project, const lab::StageFolder& stage);

/// Checks that the starter is committed and matches its digests, as a release does. We use it to
/// fill in missing files, so it must not contain the instructor's own work.
void check_starter(const lab::StageFolder& stage);

/// Checks, based on file names, that the submissions aren't for a different stage.
void check_stage(const lab::Project& project, const lab::StageFolder& stage,
                 const std::vector<Student>& students);

}  // namespace octet::classroom
