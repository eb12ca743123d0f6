#pragma once

#include <map>
#include <optional>
#include <string>

#include "runtime/trace/trace.h"
#include "tools/shared/project/project.h"

namespace octet::lab {

/// The code that has produced a run, according to the command that replays it.
struct RunOrigin {
  StageFolder stage;
  std::optional<Part> part;              // empty for a student's own test
  std::optional<SolutionKind> solution;  // empty unless it is in this tree
};

/// Returns nullopt if the run comes from no test of this project.
std::optional<RunOrigin> origin_of(const Project& project, const trace::Trace& run);

/// Maps the type of each event in the run, and "start", to the file and line of its handler. We
/// leave a type out unless the part's sources have exactly one handler for it.
std::map<std::string, std::string> handlers_of(const Project& project, const trace::Trace& run);

}  // namespace octet::lab
