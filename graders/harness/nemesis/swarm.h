#pragma once

#include "testing/nemesis/swarm.h"

/// Swarms that graded tests use more often than draw_swarm() would come up with them.
namespace octet::grading {

/// Returns a swarm that deposes leaders so quickly that they commit little and their logs diverge.
/// The nemesis must set `leaders` and `is_quorum`, and must allow partitions.
Swarm draw_rotating_swarm(const Nemesis& nemesis, Random& random);

/// Combines full load with message loss, delay and duplication, so that many operations overlap and
/// old messages encounter new state.
Swarm draw_busy_swarm(const Nemesis& nemesis, Random& random);

}  // namespace octet::grading
