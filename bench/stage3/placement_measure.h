#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "bench/stage3/placement_contestants.h"

namespace octet::bench {

/// The results of one placement with a number of nodes.
struct PlacementResult {
  std::string placement;
  std::uint32_t nodes = 0;
  double max_load = 0;      // keys of the fullest node, divided by the mean
  double p99_load = 0;      // the 99th percentile, divided by the mean
  double moved_by_add = 0;  // the share of keys that get another owner with one more node
  double moved_by_remove = 0;
  double lookup_ns = 0;  // of one key, hashing it included; the median of the rounds
  double bytes = 0;      // memory of the placement
};

/// The keys are in order and all different.
PlacementResult measure_placement(const Placement& placement, std::uint32_t nodes,
                                  const std::vector<std::string>& keys, int rounds);

}  // namespace octet::bench
