#pragma once

#include <cstdint>
#include <string>

#include "testing/counterexample.h"

/// Saves the steps of a shrunk run, so that they can be played back against another solution.
namespace octet::grading {

/// Counts the test's calls of simulate(), so that a saved schedule can identify its scenario.
inline std::uint64_t current_scenario = 0;

void save_schedule(const Counterexample& shrunk, const std::string& file);

/// Plays a saved schedule back if it belongs to the current scenario, and fails the test if that
/// run fails.
void check_schedule(Experiment experiment, const std::string& file);

}  // namespace octet::grading
