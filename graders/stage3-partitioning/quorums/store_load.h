#pragma once

#include "graders/stage3-partitioning/quorums/store_cluster.h"

/// Random requests and random maps for a store.
namespace octet::store::trial {

/// All keys that keep_asking() uses. They are few, so that requests meet.
inline const Values keys_of_load = {"", "x", std::string("\0y", 2)};

/// Sends a request to a random node at each interval `every`, until `until`: reads, deletions, and
/// writes of values that are all different. A write has the context of one of the latest reads, or
/// none.
void keep_asking(StoreCluster& store, Duration every, Duration until);

/// Reads every key of the load at every node, when no fault is left. What was Stored and not
/// replaced must be there.
void expect_all_is_there(StoreCluster& store);

/// The next map. These nodes own the slots, in turn.
SlotMap next_map(const SlotMap& map, const std::vector<NodeId>& members);

/// Makes a new map at each interval `every`, until `until`. Its members are random nodes, at least
/// as many as there are copies. Each node gets the map at a time of its own. Returns the last map.
SlotMap keep_changing_maps(StoreCluster& store, Duration every, Duration until);

}  // namespace octet::store::trial
