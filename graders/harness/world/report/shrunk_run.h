#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "runtime/minimize/minimize.h"

/// Decides which failures may have their schedule shrunk (runtime/minimize/schedule.h).
namespace octet::grading {

/// Counts the test's calls of simulate(), so that a saved schedule can identify its scenario.
inline std::uint64_t current_scenario = 0;

/// Whether the failure would be wrong under any schedule, given World::playback_rules().
bool can_shrink(const Minimized& failed, const std::vector<std::string>& rules);

/// Returns the shortest run that we can find that breaks the same rule, or nullopt if only the
/// test's script detects the failure. Saves the run's schedule as `file`.
std::optional<trace::Trace> shrunk_run(const Experiment& experiment, const Minimized& smallest,
                                       const std::string& file);

/// Plays a saved schedule back if it belongs to the current scenario, and fails the test if that
/// run fails.
void check_schedule(Experiment experiment, const std::string& file);

}  // namespace octet::grading
