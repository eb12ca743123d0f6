#include <fmt/format.h>

#include "graders/stage3-partitioning/repair/repairs.h"

/// Tests anti-entropy with various placements of the replicas.
namespace octet::store::grader {
namespace {

/// Crashes all but two of five replicas, each of which holds values that the other doesn't.
void leave_two(World& world, std::size_t one, std::size_t other, std::uint32_t partitions) {
  StoreCluster store(
      world, {.nodes = 5, .partitions = partitions, .replicas = 5, .reads = 1, .writes = 1});
  const std::vector<NodeId> two = {store.nodes()[one], store.nodes()[other]};

  world.isolate(two[0]);
  world.isolate(two[1]);
  for (std::uint32_t i = 0; i < partitions; ++i) {
    store.write(two[0], fmt::format("x{}", i), "1");
    store.write(two[1], fmt::format("y{}", i), "1");
  }

  for (const NodeId node : store.nodes()) {
    if (node != two[0] && node != two[1]) world.crash(node);
  }
  world.heal();
  // Allow extra time, since picking peers randomly could be unlucky for one of many partitions.
  if (partitions > 1) world.run_for(2 * store.repair_bound());
  wait_until_equal(store);
}

GRADED_TEST(AntiEntropy, AnyTwoReplicasConverge, 3,
            "any two replicas of a partition converge, even if all the others are down" +
                cite("3f.4")) {
  for (std::size_t one = 0; one < 5; ++one) {
    for (std::size_t other = one + 1; other < 5; ++other) {
      simulate({}, [=](World& world) { leave_two(world, one, other, /*partitions=*/1); });
      // With 20 slots and 4 peers, a round-robin counter shared by all slots would give each slot
      // the same peer in every round.
      simulate({}, [=](World& world) { leave_two(world, one, other, /*partitions=*/20); });
    }
  }
}

/// While the slot is away, it receives a write that the other replica misses.
GRADED_TEST(AntiEntropy, AReturningSlotConverges, 1,
            "replicas converge after one of them has moved away, changed, and moved back" +
                cite("3f.3", "3f.4")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 3, .members = 2, .replicas = 2, .reads = 1, .writes = 1});
    const auto owners = store.owners("x");
    const NodeId new_owner = store.others("x").front();
    const Slot slot = slots_of(store.map(), "x").front();
    store.write(owners[0], "x", "1");
    wait_until_equal(store);

    SlotMap map = store.map();
    const auto move_to = [&](NodeId node) {
      map = changed(map, {{slot, node}});
      store.announce(map, store.nodes());
      world.run_for(store.repair_bound());
    };

    move_to(new_owner);
    world.isolate(owners[1]);
    store.replace(new_owner, "x", "2");
    move_to(owners[0]);

    world.heal();
    wait_until_equal(store);
    wait_until_held(store, owners[1], "x", {"2"},
                    "the other replica has that value" + cite("3f.4"));
  });
}

struct Layout {
  std::size_t nodes;
  std::uint32_t partitions;
  std::uint32_t replicas;
};

/// Isolates one node during 20 writes, in layouts where nodes hold several replicas or partitions.
void expect_repair_after_isolation(World& world, Layout layout) {
  StoreCluster store(world, {.nodes = layout.nodes,
                             .partitions = layout.partitions,
                             .replicas = layout.replicas,
                             .reads = 1,
                             .writes = 1});
  const NodeId away = store.nodes().back();

  world.isolate(away);
  for (int i = 0; i < 20; ++i) {
    store.write(store.nodes().front(), "early" + std::to_string(i), "v");
  }

  world.run_for(store.request_bound());
  world.crash(away);
  world.heal();
  world.run_for(1s);
  world.restart(away);
  wait_until_equal(store);

  for (int i = 0; i < 20; ++i) {
    const std::string key = "early" + std::to_string(i);
    for (const NodeId owner : store.owners(key)) {
      EXPECT_EQ(local_values(store, owner, key), Values{"v"})
          << name(owner) << " must get the value of " << key << cite("3f.4");
    }
  }
}

GRADED_TEST(
    AntiEntropy, ReplicasMayShareNodes, 1,
    "replicas converge even if a node holds several partitions, or several replicas of one" +
        cite("3f.4")) {
  const std::vector<Layout> layouts = {
      {.nodes = 2, .partitions = 2, .replicas = 3}, {.nodes = 1, .partitions = 1, .replicas = 3},
      {.nodes = 3, .partitions = 2, .replicas = 1}, {.nodes = 4, .partitions = 7, .replicas = 2},
      {.nodes = 7, .partitions = 3, .replicas = 5},
  };
  for (const Layout& layout : layouts) simulate({}, expect_repair_after_isolation, layout);
}

}  // namespace
}  // namespace octet::store::grader
