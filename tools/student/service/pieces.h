#pragma once

#include <string>
#include <vector>

#include "tools/shared/project/project.h"

/// The programs through which the service of stage 8 runs the code of earlier stages.
namespace octet::lab {

/// Returns whose solution to these parts the service runs: ours if `wants_ours` and the tree has
/// all of them, and otherwise the student's.
SolutionKind solution_for_service(const Project& project, const std::vector<std::string>& parts,
                                  bool wants_ours);

/// Whether the student has edited each of these parts.
bool has_begun(const Project& project, const std::vector<std::string>& parts);

/// Builds the service's pieces and names them in the environment, where the service will look for
/// them. We skip a piece whose stage is absent, or whose parts aren't begun or don't compile.
/// Returns the stages for which we have built our solution.
std::vector<int> provide_pieces(const Project& project, bool wants_ours,
                                const std::string& preset = "dev");

}  // namespace octet::lab
