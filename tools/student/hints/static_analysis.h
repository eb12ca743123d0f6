#pragma once

#include <string>

#include "tools/shared/project/project.h"

namespace octet::hints {

/// Runs clang-tidy's bug-finding checks on the student's files for `part`, which takes a few
/// seconds for each, and returns what to tell her. That includes the absence of clang-tidy.
std::string analyze(const lab::Project& project, const lab::StageFolder& stage,
                    const lab::Part& part);

}  // namespace octet::hints
