#pragma once

#include <vector>

#include "stage3-partitioning/api/slots.h"

namespace octet::slots {

/// Returns the successor of `now` in which these members own all the slots. The order of the
/// members does not matter, and a member may be listed twice. The numbers of slots and replicas
/// stay the same, and the epoch increases by one (3b.6).
///
/// Replicas of a partition are placed on different members (or spread evenly if there are too few),
/// and the shares of any two members differ by at most one slot. Remaining members give up slots
/// only to meet these two goals.
///
/// If there are no members, the map is returned unchanged, including its epoch.
SlotMap plan(const SlotMap& now, const std::vector<NodeId>& members);

}  // namespace octet::slots
