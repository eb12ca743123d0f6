#pragma once

#include <optional>

#include "runtime/trace/trace.h"
#include "tools/shared/project/project.h"
#include "tools/shared/replay/handlers.h"

namespace octet::lab {

/// The code that has produced a run, according to the command that replays it.
struct RunOrigin {
  StageFolder stage;
  std::optional<Part> part;              // empty for a student's own test
  std::optional<SolutionKind> solution;  // empty unless it is in this tree
};

/// Returns nullopt if the run comes from no test of this project.
std::optional<RunOrigin> origin_of(const Project& project, const trace::Trace& run);

/// Locates the handlers of the run's nodes in the sources of its solution, if they are in this
/// tree.
replay::Handlers handlers_of(const Project& project, const trace::Trace& run);

}  // namespace octet::lab
