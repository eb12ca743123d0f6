#pragma once

#include <string>

#include "tools/shared/project/project.h"

namespace octet::lab {

/// Explains why --on-reference doesn't borrow the parts that `part` needs, and how the student
/// can set unfinished attempts aside. Returns "" if she has edited no such part.
std::string how_to_give_up(const Project& project, const StageFolder& stage, const Part& part);

}  // namespace octet::lab
