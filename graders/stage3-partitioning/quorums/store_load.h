#pragma once

#include <map>

#include "graders/stage3-partitioning/quorums/store_cluster.h"

/// Generates random requests and map changes for a store.
namespace octet::store::grader {

/// Random requests use just a few keys so that they often conflict.
inline const Values workload_keys = {"", "x", std::string("\0y", 2)};

/// Returns the successor of `map`, with slots assigned round-robin to `members`.
SlotMap next_map(const SlotMap& map, const std::vector<NodeId>& members);

/// Checks that requests meet their deadline when the coordinator receives late responses and a new
/// map and is then isolated. If `moved`, the responses are rejections.
void answer_late(World& world, Level level, bool moved);

/// Picks a random cluster size, N, R and W.
Setup random_setup(const World& world, bool sloppy, Duration repair_interval = 1h);

/// StoreCluster with a random workload. Tests either let the nemesis issue concurrent requests, or
/// run one at a time in a *component*, a random set of nodes partitioned from the rest.
class RandomStore : public StoreCluster {
 public:
  RandomStore(World& world, const Setup& setup);

  std::uint64_t below(std::uint64_t limit) { return random_.below(limit); }

  /// Returns a nemesis that issues random eventual requests, plus map changes if `moves`. Without
  /// moves, it requires key "x" to be available whenever a quorum of its owners is healthy.
  Nemesis nemesis(bool moves);
  /// Announces the latest map to all nodes and waits for all moves and requests to finish.
  void settle();
  const SlotMap& latest_map() const { return latest_; }

  /// Calls `play` about `rounds` times, each time with all nodes up. Between rounds, nodes crash,
  /// clocks jump and slots move, while messages can be duplicated at any time.
  void play_rounds(int rounds, const std::function<void(int round)>& play);

  /// Partitions off a new component and returns one of its nodes. The component contains all
  /// non-owners and as many of the key's owners as `replicas` specifies. If `sloppy`, it instead
  /// contains just that many nodes from the map (at least one), owners or not.
  NodeId next_component(const std::string& key, std::size_t replicas, bool sloppy = false);

  const std::vector<NodeId>& component() const { return component_; }
  /// Returns the key's owners in the current component.
  std::vector<NodeId> reachable_owners(const std::string& key) const;

  /// Drops either all messages to `node` or all messages from it, for this many retry intervals.
  void interrupt(NodeId node, std::uint64_t intervals);

  /// Starts a Delete or a Put of a unique value, using either a recent read's context or none.
  std::size_t random_write(NodeId node, const std::string& key, Level level = Level::eventual);

  /// Like wait(), but also requires the request to succeed.
  void expect_success(std::size_t request);

 private:
  void move_slots(Random& random);
  Description describe_unserved_slot() const;

  grading::Random random_;
  SlotMap latest_;
  std::vector<NodeId> component_;
  std::map<std::string, Values> contexts_;  // by key
};

/// Runs the nemesis and then reads all keys. Strict quorums are configured with R + W > N.
void request_with_faults(World& world, bool sloppy, bool moves);

}  // namespace octet::store::grader
