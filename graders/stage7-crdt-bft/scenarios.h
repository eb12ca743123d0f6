#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "graders/harness/world/simulate.h"

namespace octet::scenarios {

/// Variations of one scenario, which differ in details such as the timing of a fault.
using Scenarios = std::vector<std::function<void(sim::World&)>>;

/// Runs each scenario once. Since simulate() executes its first run twice, a single call for all
/// scenarios takes about half as long as one call for each.
inline void simulate_each(const sim::WorldOptions& options, const Scenarios& scenarios) {
  std::map<std::uint64_t, std::size_t> numbers;  // by seed, so reruns get the same scenario
  grading::simulate({.options = options, .runs = scenarios.size()}, [&](sim::World& world) {
    const std::size_t number = numbers.emplace(world.seed(), numbers.size()).first->second;
    scenarios.at(number)(world);
  });
}

}  // namespace octet::scenarios
