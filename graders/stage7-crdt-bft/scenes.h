#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "graders/dsl/world/simulate.h"

namespace octet::scenes {

/// Scenarios that differ a little, such as in the time of a fault.
using Scenes = std::vector<std::function<void(sim::World&)>>;

/// Plays each scene in a run of its own. This takes half as long as a simulate() for each, because
/// only the first run is repeated.
inline void simulate_each(const sim::WorldOptions& options, const Scenes& scenes) {
  std::map<std::uint64_t, std::size_t> numbers;  // by seed, so a repeated run has the same scene
  grading::simulate({.options = options, .runs = scenes.size()}, [&](sim::World& world) {
    scenes.at(numbers.emplace(world.seed(), numbers.size()).first->second)(world);
  });
}

}  // namespace octet::scenes
