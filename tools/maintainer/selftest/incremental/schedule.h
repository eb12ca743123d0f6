#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "tools/maintainer/selftest/incremental/pass_cache.h"
#include "tools/maintainer/selftest/incremental/tasks.h"

namespace octet::selftest {

/// The names of the tasks with each outcome.
struct Outcomes {
  std::vector<std::string> cached, passed, failed, skipped;
  /// Still to run, because time ran out or an input changed meanwhile.
  std::vector<std::string> owed;
};

struct RunOptions {
  std::chrono::steady_clock::time_point deadline;
  bool is_fresh = false;  // treat every task as stale
};

/// Builds and runs the tasks that haven't passed with their current inputs, starting with those
/// that recent changes affect. Prints progress and failures, and records each pass at once. Stops
/// whatever is still running at the deadline. A target that can't be built fails just the tasks
/// that need it.
///
/// Some tasks have to run alone, and leave cores idle while they wait for servers. Background
/// tasks fill those gaps at the lowest priority.
Outcomes run_stale(const lab::Project& project, const std::vector<Task>& tasks,
                   const PassCache& cache, const RunOptions& options);

}  // namespace octet::selftest
