#include <chrono>
#include <set>
#include <vector>

#include "graders/stage3-partitioning/quorums/store_workload.h"

/// Tests the store with real processes, sockets and files.
namespace octet::store::grader {
namespace {

using grading::sample_nodes;

bool has_replica(const SlotMap& map, NodeId node, slots::Partition partition) {
  for (std::uint32_t replica = 0; replica < map.replicas; ++replica) {
    if (owner_of(map, slot_of(map, partition, replica)) == node) return true;
  }
  return false;
}

/// Returns the next map, in which each of the node's slots moves to a node that doesn't replicate
/// that partition yet.
SlotMap after_leaving(const SlotMap& map, NodeId node, grading::Random& random) {
  SlotMap next = changed(map, {});
  for (std::uint32_t slot = 0; slot < next.owners.size(); ++slot) {
    if (next.owners[slot] != node) continue;
    std::vector<NodeId> candidates;
    for (const NodeId other : std::set(map.owners.begin(), map.owners.end())) {
      if (!has_replica(next, other, partition_of(next, Slot{slot}))) candidates.push_back(other);
    }
    next.owners[slot] = candidates.at(random.below(candidates.size()));
  }
  return next;
}

/// Returns the next map, in which a new node takes over one replica of every other partition.
SlotMap after_joining(const SlotMap& map, NodeId node, grading::Random& random) {
  std::map<Slot, NodeId> taken;
  for (std::uint32_t i = 0; i < partitions_of(map); i += 2) {
    const auto replica = static_cast<std::uint32_t>(random.below(map.replicas));
    taken[slot_of(map, slots::Partition{i}, replica)] = node;
  }
  return changed(map, taken);
}

/// Alternates between removing a random node and adding it back.
void change_members(StoreWorkload& store, grading::Random& random) {
  const std::vector<NodeId> outside = without(store.servers(), store.map().owners);
  if (outside.empty()) {
    const NodeId leaving = sample_nodes(store.servers(), 1, random).front();
    store.announce(after_leaving(store.map(), leaving, random));
  } else {
    store.announce(after_joining(store.map(), outside.front(), random));
  }
}

/// Injects this round's fault. Killing all nodes tests durability, whereas pauses and partitions
/// leave some replicas stale.
void inject_fault(StoreWorkload& store, std::size_t round, grading::Random& random) {
  const std::vector<NodeId>& nodes = store.servers();
  if (round % 4 == 0) {
    store.lose_power_after_a_write();
    return;
  }

  if (round % 4 == 2) {
    change_members(store, random);
    store.processes().run_for(std::chrono::milliseconds(random.below(30)));
    store.processes().kill(nodes);
    return;
  }

  // The odd rounds take turns partitioning, killing and pausing two or three nodes.
  const std::vector<NodeId> chosen = sample_nodes(nodes, 2 + random.below(2), random);
  if (round % 6 == 1) {
    store.processes().cut(chosen, without(nodes, chosen));
  } else if (round % 6 == 3) {
    change_members(store, random);
    store.processes().kill(chosen);
  } else {
    store.processes().pause(chosen);
  }
  store.processes().run_for(300ms);
}

GRADED_TEST(StoreProcesses, KillsPausesAndMoves, 6,
            "six processes that talk over TCP keep every acknowledged write through kill -9, "
            "pauses, network partitions and slot moves" +
                cite("3e.1", "3e.2", "3e.3", "3e.8")) {
  grading::Random random(grading::seed(), "processes");
  constexpr std::size_t nodes = 6;
  StoreWorkload store(nodes, grading::Random(grading::seed(), "applications"));
  store.run(/*max_rounds=*/6, /*calls=*/4, [&](std::size_t round) {
    store.processes().run_for(std::chrono::milliseconds(random.below(10)));
    inject_fault(store, round, random);
  });
  store.read_everything();
}

}  // namespace
}  // namespace octet::store::grader
