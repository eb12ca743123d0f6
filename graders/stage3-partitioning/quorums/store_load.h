#pragma once

#include <map>

#include "graders/stage3-partitioning/quorums/store_cluster.h"

/// Random requests and random maps for a store.
namespace octet::store::grader {

/// All keys that schedule_requests() uses. They are few, so that requests meet.
inline const Values workload_keys = {"", "x", std::string("\0y", 2)};

/// Sends a request to a random node at each interval `every`, until `until`: reads, deletions, and
/// writes of values that are all different. A write has the context of one of the latest reads, or
/// none.
void schedule_requests(StoreCluster& store, Duration every, Duration until);

/// Reads every key of the load at every node, when no fault is left. What was Stored and not
/// replaced must be there.
void expect_no_lost_writes(StoreCluster& store);

/// The next map. These nodes own the slots, in turn.
SlotMap next_map(const SlotMap& map, const std::vector<NodeId>& members);

/// Makes a new map at each interval `every`, until `until`. Its members are random nodes, at least
/// as many as there are copies. Each node gets the map at a time of its own. Returns the last map.
SlotMap schedule_map_changes(StoreCluster& store, Duration every, Duration until);

/// A node gets late answers and a new map while its requests wait, and then nothing more. The
/// requests must end in time. If `moved`, the answers are refusals.
void answer_late(World& world, Level level, bool moved);

/// Random numbers of nodes and copies, and random R and W. Copies are compared once an hour.
Setup random_setup(const World& world, bool sloppy);

/// A store with one request at a time. Each runs on one *component* of a partitioned network:
/// random nodes that reach only each other. Between requests, nodes restart and slots move.
class PartitionedStore : public StoreCluster {
 public:
  PartitionedStore(World& world, const Setup& setup);

  std::uint64_t below(std::uint64_t limit) { return random_.below(limit); }

  /// Makes the next component, and returns one of its nodes. It has `copies` owners of the key, and
  /// all nodes without a copy. If `sloppy`, it has only `copies` nodes of the map, at least one.
  NodeId next_component(const std::string& key, std::size_t copies, bool sloppy = false);

  /// The owners of the key that are in the component.
  std::vector<NodeId> reachable_owners(const std::string& key) const;

  /// A Put of a new value, or a Delete. It has the context of an earlier read, or none.
  std::size_t random_write(NodeId node, const std::string& key, Level level = Level::eventual);

  /// Like wait(), and the world fails unless the request succeeds.
  void expect_success(std::size_t request);

 private:
  grading::Random random_;
  SlotMap latest_;
  std::vector<NodeId> component_;
  std::map<std::string, Values> contexts_;  // by key
};

}  // namespace octet::store::grader
