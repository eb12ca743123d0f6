#pragma once

#include <string>
#include <vector>

#include "tools/shared/project/project.h"

namespace octet::lab {

/// Returns the ids of the parts that a student's own tests call through api/solution.h, judging by
/// the names in their text. The result is empty if the tests need the whole stage.
///
/// The tests may call further code, such as a library that only graders link. In that case a
/// program with just these parts fails to link.
std::vector<std::string> parts_of_my_tests(const StageFolder& stage, SolutionKind kind);

}  // namespace octet::lab
