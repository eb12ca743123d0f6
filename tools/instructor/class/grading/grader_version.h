#pragma once

#include <string>

#include "tools/shared/project/project.h"

namespace octet::classroom {

/// Returns a machine-independent hash of `stage.parts` and the code that can affect their scores,
/// including the graders, runtime/, api/ and any earlier stages that they use. Comment lines, unit
/// tests, unrelated parts and Octet's version number don't count.
std::string grader_version(const lab::Project& project, const lab::StageFolder& stage);

}  // namespace octet::classroom
