#pragma once

#include <vector>

#include "runtime/sim/world.h"

namespace octet::grading {

/// Cuts all links between `these` and `those`, in both directions, until the world heals.
inline void cut(sim::World& world, const std::vector<NodeId>& these,
                const std::vector<NodeId>& those) {
  for (const NodeId one : these) {
    for (const NodeId other : those) world.cut_one_way(one, other).cut_one_way(other, one);
  }
}

}  // namespace octet::grading
