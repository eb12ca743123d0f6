#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/maintainer/selftest/incremental/pass_cache.h"
#include "tools/maintainer/selftest/incremental/tasks.h"

namespace octet::selftest {

/// Returns the tables of ./lab test --durations: the recorded time of each suite, the slowest
/// tasks, and the time that Ninja has logged for the outputs in `build`/dev.
std::string durations_of(const std::vector<Task>& tasks, const PassCache& cache,
                         const std::filesystem::path& build);

}  // namespace octet::selftest
