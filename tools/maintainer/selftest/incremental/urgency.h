#pragma once

#include <string>
#include <vector>

#include "tools/maintainer/selftest/incremental/input_graph.h"
#include "tools/maintainer/selftest/incremental/tasks.h"

namespace octet::selftest {

/// A task that hasn't passed with its current inputs.
struct StaleTask : Task {
  InputGraph::Inputs inputs = {};
  std::string key = {};
};

/// Orders the tasks so that a run with a deadline tests as much of the recent changes as it can.
/// The cost of each returned task includes compiling whatever no earlier task needs.
std::vector<StaleTask> by_urgency(const lab::Project& project, InputGraph& graph,
                                  std::vector<StaleTask> tasks);

}  // namespace octet::selftest
