#pragma once

#include "graders/stage4-raft/referee.h"

namespace octet::raft::trial {

/// What a turmoil does besides proposals, pauses, and faults of clocks, disks and the network.
struct Turmoil {
  Config config = {};  // each run draws its own times and max_bytes
  bool crashes = true;
  bool transfers = false;
  std::uint64_t runs = 0;
};

/// Simulates watched clusters of two to seven servers. Whenever a server changes its role, its
/// term, its vote or its log, something may happen to it at once. Random faults at random times
/// seldom hit these moments. Many messages arrive late, or once more in a later term.
void simulate_turmoil(const Turmoil& turmoil);

}  // namespace octet::raft::trial
