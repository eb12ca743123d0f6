#pragma once

#include <string>
#include <vector>

#include "graders/stage3-partitioning/quorums/store_cluster.h"
#include "runtime/text/description.h"

/// Helpers for inspecting replicas and hints through their views. We treat deleted keys like
/// unwritten ones, since a solution is free to omit them.
namespace octet::store::grader {

/// Returns the key's values from the first of its slots that this node serves.
Values local_values(const StoreCluster& store, NodeId node, const std::string& key);

/// Returns the running nodes that hold a hint of the key for this slot.
std::vector<NodeId> hint_holders(const StoreCluster& store, Slot slot, const std::string& key);

/// Wait for replicas to converge or for all hints to be delivered, failing the test after
/// repair_bound().
void wait_until_equal(const StoreCluster& store, const std::vector<NodeId>& except = {});
void wait_for_handoff(const StoreCluster& store);
/// Waits until the node holds exactly `values`. The timeout defaults to repair_bound() (3f.4).
void wait_until_held(const StoreCluster& store, NodeId node, const std::string& key,
                     const Values& values, const Violation& why,
                     std::optional<Duration> within = {});

/// Adds the invariant that these nodes, whenever they are up, hold exactly `values` for the key.
void expect_to_stay(const StoreCluster& store, const std::vector<NodeId>& nodes,
                    const std::string& key, const Values& values);

Description name(NodeId node);
/// Quotes and abbreviates a key for a failure message.
Description in_quotes(const std::string& key);
/// Formats values as `["a", "b"]`, or as `nothing`.
Description to_string(const Values& values);

}  // namespace octet::store::grader
