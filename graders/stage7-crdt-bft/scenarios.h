#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "graders/harness/world/simulate.h"

namespace octet::scenarios {

/// Scenarios that differ a little, such as in the time of a fault.
using Scenarios = std::vector<std::function<void(sim::World&)>>;

/// Plays each scenario in a run of its own. This takes half as long as a simulate() for each,
/// because only the first run is repeated.
inline void simulate_each(const sim::WorldOptions& options, const Scenarios& scenarios) {
  std::map<std::uint64_t, std::size_t> numbers;  // by seed, so a repeated run has the same scenario
  grading::simulate({.options = options, .runs = scenarios.size()}, [&](sim::World& world) {
    scenarios.at(numbers.emplace(world.seed(), numbers.size()).first->second)(world);
  });
}

}  // namespace octet::scenarios
