#pragma once

#include "graders/stage3-partitioning/single-leader/replicas.h"

namespace octet::single_leader::grader {

/// One run of the nemesis with a random configuration. The operator hands out epochs at any
/// replica, and clients write and read anywhere. Nobody knows what is broken.
void replicate_with_faults(World& world, bool expects_prompt_reads);

}  // namespace octet::single_leader::grader
