#pragma once

#include "graders/harness/coverage.h"
#include "graders/stage4-raft/invariant_checker.h"

namespace octet::raft::grader {

/// What the nemesis does besides pauses and faults of clocks, disks and the network.
struct NemesisRuns {
  Config config = {};  // each run draws its own times and max_bytes
  bool crashes = true;
  bool proposals = true;
  bool transfers = false;
  ExtraRules extra = {};
  std::uint64_t runs = 0;
  std::uint64_t rotating_runs = 0;  // more, in which each new leader is soon isolated
  bool has_long_run = false;        // one more, with over a thousand terms and entries
};

/// Runs the nemesis on watched clusters of two to seven Raft servers (any-log/nemesis.h).
void simulate_with_nemesis(const NemesisRuns& nemesis);

}  // namespace octet::raft::grader
