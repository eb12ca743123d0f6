#pragma once

#include <cstdint>
#include <vector>

#include "runtime/sim/fault.h"

namespace octet::sim {

/// How many faults of each kind a random plan has, and when they happen.
struct RandomFaults {
  std::vector<NodeId> nodes;
  Duration begin{};
  Duration end = std::chrono::seconds(10);     // all faults are over
  Duration longest = std::chrono::seconds(2);  // of one fault
  int crashes = 0;
  int handler_crashes = 0;
  int pauses = 0;
  int cuts = 0;
  int partitions = 0;
  int drifts = 0;  // fast or slow by up to a tenth
  int jumps = 0;   // forward or back by up to an hour
  int slow_disks = 0;
};

/// Draws a plan from the seed. Another fault of one kind does not change the other faults.
Plan draw_plan(std::uint64_t seed, const RandomFaults& options);

}  // namespace octet::sim
