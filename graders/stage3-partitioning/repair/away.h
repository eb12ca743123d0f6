#pragma once

#include <string>
#include <vector>

#include "graders/stage3-partitioning/repair/repairs.h"
#include "runtime/describe.h"

namespace octet::store::grader {

/// Returns a sloppy setup with W = N, which forces a write to use a fallback for every unreachable
/// owner. All nodes are in the map.
inline Setup write_all(std::uint32_t replicas, std::uint32_t nodes) {
  return {.nodes = nodes,
          .partitions = nodes,
          .replicas = replicas,
          .reads = 1,
          .writes = replicas,
          .sloppy = true};
}

/// Fixture in which the last owner of the empty key's partition misses writes. Because
/// reconnect_owner() connects it only to non-owners, whatever it receives must have come from a
/// hint.
struct OwnerAway : StoreCluster {
  explicit OwnerAway(World& world, const Setup& setup = write_all(/*replicas=*/3, /*nodes=*/4))
      : StoreCluster(world, setup) {}

  const std::vector<NodeId> replicas = owners("");
  const std::vector<NodeId> non_owners = others("");
  const NodeId writer = replicas.front();
  const NodeId away = replicas.back();
  const Slot slot = slots_of(map(), "").back();  // owned by `away`
  const NodeId fallback = non_owners.front();    // assuming a single non-owner

  /// Returns a key in this partition with the prefix `begin`.
  std::string key(std::string begin) const {
    while (partition_of(map(), begin) != partition_of(map(), "")) begin += '+';
    return begin;
  }

  /// Isolates `away` and then writes the empty key.
  void miss_write(const std::string& value) {
    world().isolate(away);
    write(writer, "", value);
  }

  void reconnect_owner() {
    world().heal();
    cut(world(), {away}, without(replicas, {away}));
  }

  /// Heals the network and waits for all hints to be handed off, including any that owners hold for
  /// each other.
  void drain_hints() {
    world().heal();
    wait_for_handoff(*this);
  }
};

/// Checks that some node holds a hint of `key` for the owner that is away.
inline void expect_hinted(const OwnerAway& store, const std::string& key,
                          const std::string& reason) {
  if (!hint_holders(store, store.slot, key).empty()) return;
  fail(describe("some node must show a hint of key {} for slot {}, since {}; none does",
                in_quotes(key), slots::number(store.slot), reason) +
       cite("3f.2").as(FailureKind::safety));
}

/// Isolates two of three owners and checks that requests at this level don't succeed by using
/// fallbacks.
inline void ask_one_replica(World& world, bool sloppy, Level level) {
  OwnerAway store(world, {.nodes = 5, .partitions = 5, .sloppy = sloppy});
  const std::vector<NodeId>& owners = store.replicas;
  const std::string key = store.key("x");
  store.write(owners[0], key, "old", {}, level);
  world.run_for(store.request_bound());

  world.isolate(owners[1]);
  world.isolate(owners[2]);
  for (const NodeId node : {owners[0], store.non_owners[0]}) {
    for (const std::size_t asked : {store.put(node, key, "new", {}, level),
                                    store.del(node, key, {}, level), store.get(node, key, level)}) {
      if (!is_success(store.wait(asked))) continue;
      fail(
          describe("a request at {} must not succeed: it needs two replicas and reaches one; hints "
                   "do not count",
                   name(node)) +
          (level == Level::strong ? cite("3g.4") : cite("3f.2")));
    }
  }
  if (sloppy) store.write(owners[0], "", "by a sloppy quorum");

  world.heal();
  store.write(owners[0], key, "in the end", {}, level);
  store.read(owners[1], key, level);
}

}  // namespace octet::store::grader
