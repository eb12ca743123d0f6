#pragma once

#include <string>
#include <vector>

#include "tools/shared/project/project.h"

namespace octet::lab {

/// Whether this tree includes our solution to at least one earlier part that the stage uses.
bool has_earlier_references(const Project& project, const StageFolder& stage);

/// Returns the target that builds the precompiled header for the stage's solutions.
std::string header_target(const StageFolder& stage);

/// Returns the paths readable when compiling a submission. Since a submission could make the
/// compiler print any of these, we include just the files released for this stage and the headers
/// of the earlier parts that `stage.parts` link.
std::vector<std::string> given_files(const Project& project, const StageFolder& stage);

}  // namespace octet::lab
