#include <fmt/format.h>

#include "graders/stage3-partitioning/quorums/store_load.h"
#include "graders/stage3-partitioning/repair/repairs.h"

/// Copies are compared wherever they are.
namespace octet::store::grader {
namespace {

/// Two of five nodes are left, each with a copy of every partition. Each has values that the other
/// lacks.
void leave_two(World& world, std::size_t one, std::size_t other, std::uint32_t partitions) {
  StoreCluster store(world,
                     {.nodes = 5, .partitions = partitions, .copies = 5, .reads = 1, .writes = 1});
  const std::vector<NodeId> two = {store.nodes()[one], store.nodes()[other]};
  world.isolate(two[0]).isolate(two[1]);
  for (std::uint32_t i = 0; i < partitions; ++i) {
    store.write(two[0], fmt::format("x{}", i), "1");
    store.write(two[1], fmt::format("y{}", i), "1");
  }
  for (const NodeId node : store.nodes()) {
    if (node != two[0] && node != two[1]) world.crash(node);
  }
  world.heal();
  // With many partitions, partners that are chosen at random may be unlucky in one.
  if (partitions > 1) world.run_for(2 * store.repair_bound());
  wait_until_equal(store);
}

/// One copy moves to a node that has none, while it is behind.
void move_a_copy(World& world) {
  StoreCluster store(world, {.nodes = 4, .reads = 1, .writes = 1});
  const auto owners = store.owners("x");
  const NodeId new_owner = store.others("x").front();
  store.write(owners[0], "deleted", "1");
  wait_until_equal(store);
  world.isolate(owners[2]);
  store.write(owners[0], "x", "1");
  store.write(owners[2], "y", "1");
  store.replace(owners[0], "deleted", std::nullopt);
  const SlotMap map = changed(store.map(), {{slots_of(store.map(), "x").back(), new_owner}});
  world.heal();
  store.announce(map, store.nodes());
  world.run_for(store.repair_bound());
  wait_until_equal(store);
  for (const auto& [key, values] :
       std::map<std::string, Values>{{"x", {"1"}}, {"y", {"1"}}, {"deleted", {}}}) {
    wait_until_held(store, new_owner, key, values,
                    "it now owns a slot of the partition, and the other copies have that (3f.4)");
  }
}

/// A copy moves away, changes there, and moves back. The other copy has missed the change.
void move_a_copy_there_and_back(World& world) {
  StoreCluster store(world, {.nodes = 3, .members = 2, .copies = 2, .reads = 1, .writes = 1});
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
  wait_until_held(store, owners[1], "x", {"2"}, "the other copy has that value (3f.4)");
}

/// All copies have moved to other nodes, and two of them have a value of their own. The old owners
/// get the messages of their last comparisons a second time.
void move_all_copies(World& world) {
  StoreCluster store(world, {.nodes = 6, .members = 3, .reads = 1, .writes = 1});
  const std::vector<NodeId> new_owners = store.others("x");
  const std::vector<NodeId> owners = store.owners("x");
  world.isolate(owners.back());
  store.write(owners.front(), "early", "1");
  world.run_for(store.request_bound()).heal().duplicate(every_message, store.repair_bound());
  wait_until_equal(store);
  world.heal();
  const SlotMap map = next_map(store.map(), new_owners);
  store.announce(map, store.nodes());
  world.run_for(store.repair_bound());  // they have moved
  world.isolate(new_owners.back());
  store.write(new_owners.front(), "x", "1");
  store.write(new_owners.back(), "y", "1");
  world.run_for(store.request_bound()).heal();
  wait_until_equal(store);
}

/// Fewer nodes than copies, or partitions that share nodes. One node has missed some keys.
void share_nodes(World& world, std::size_t nodes, std::uint32_t copies, std::uint32_t partitions) {
  StoreCluster store(
      world, {.nodes = nodes, .partitions = partitions, .copies = copies, .reads = 1, .writes = 1});
  const NodeId away = store.nodes().back();
  world.isolate(away);
  for (int i = 0; i < 20; ++i) {
    store.write(store.nodes().front(), "early" + std::to_string(i), "v");
  }
  world.run_for(store.request_bound()).crash(away).heal();
  world.run_for(1s).restart(away);
  wait_until_equal(store);
  for (int i = 0; i < 20; ++i) {
    const std::string key = "early" + std::to_string(i);
    for (const NodeId owner : store.owners(key)) {
      EXPECT_EQ(local_values(store, owner, key), Values{"v"})
          << name(owner) << " has a copy of " << key;
    }
  }
}

GRADED_TEST(AntiEntropy, AnyTwoCopiesConverge, 1,
            "any two copies of a partition become equal, wherever they are and wherever they have "
            "moved (3f.4)") {
  for (std::size_t one = 0; one < 5; ++one) {
    for (std::size_t other = one + 1; other < 5; ++other) {
      simulate({}, leave_two, one, other, 1U);
      // A counter that all 20 slots of a node share would give each the same partner in every
      // round.
      simulate({}, leave_two, one, other, 20U);
    }
  }
  simulate({}, move_a_copy);
  simulate({}, move_a_copy_there_and_back);
  simulate({}, move_all_copies);
  simulate({}, share_nodes, 2, 3, 2);
  simulate({}, share_nodes, 1, 3, 1);
  simulate({}, share_nodes, 3, 1, 2);
  simulate({}, share_nodes, 4, 2, 7);
  simulate({}, share_nodes, 7, 5, 3);
}

}  // namespace
}  // namespace octet::store::grader
