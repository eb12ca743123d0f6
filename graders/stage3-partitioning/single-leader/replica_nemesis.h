#pragma once

#include "graders/stage3-partitioning/single-leader/replicas.h"

namespace octet::single_leader::grader {

struct RandomRun {
  bool expects_prompt_reads = false;
  bool draws_workload = false;  // the keys, the values and the initial length of the log
};

/// Runs the nemesis on a random configuration. Unaware of the faults, the operator and the clients
/// send failovers, writes and reads to arbitrary replicas.
void replicate_at_random(World& world, RandomRun run);

}  // namespace octet::single_leader::grader
