#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"
#include "tools/shared/submission/submission.h"

namespace octet::replay {

/// For each of a trace's nodes, maps the types of its steps, and "start", to a file and line.
using Handlers = std::vector<std::map<std::string, std::string>>;

/// Finds the handlers of a run in the `files` of its solution, which are in `folder`. A trace
/// doesn't name a node's class, so if several classes handle a type, we recognize the right one by
/// the node's variables, or else by its other steps. We leave out a type if that doesn't settle it.
Handlers locate_handlers(const trace::Trace& run, const lab::SolutionFiles& files,
                         const std::filesystem::path& folder);

std::optional<std::string> location_of(const trace::Event& step, const trace::Trace& run,
                                       const Handlers& handlers);

}  // namespace octet::replay
