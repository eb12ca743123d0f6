#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <variant>
#include <vector>

#include "runtime/sim/world.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::store {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t key_count = 40;

/// Three nodes with sloppy quorums of one. Repair starts after 5 to 10 seconds, one key per batch.
void add_nodes(sim::World& world, const SlotMap& map) {
  const Config config{.initial_map = map,
                      .reads = 1,
                      .writes = 1,
                      .sloppy = true,
                      .repair_interval = 10s,
                      .max_batch_bytes = 1};
  for (const NodeId id : {1, 2, 3}) world.add(id, [=] { return make_store_node(config); });
}

void write_keys(sim::World& world) {
  for (std::size_t i = 1; i <= key_count; ++i)
    world.input(1, Input(Put{i, std::to_string(i), "value"}));
  world.run_for(1s);
}

/// Checks that node 1 fills slot 1 over several events rather than by recursing once per batch.
void expect_gradual_repair(sim::World& world, std::size_t missing) {
  const auto repaired = [&] { return world.view<View>(1).slots[Slot{1}].size(); };
  ASSERT_EQ(repaired(), 0U);

  ASSERT_TRUE(world.run_until([&] { return repaired() > 0; }, 10s));
  EXPECT_LT(repaired(), missing);
  world.run_for(1s);
  EXPECT_EQ(repaired(), missing);
}

TEST(LocalRepair, AntiEntropyDoesNotRecurse) {
  sim::World world(1);
  add_nodes(world, {.epoch = Epoch{1}, .replicas = 2, .owners = {1, 1}});
  write_keys(world);  // each write succeeds after reaching just slot 0
  expect_gradual_repair(world, key_count);
}

TEST(LocalRepair, HandoffDoesNotRecurse) {
  sim::World world(1);
  add_nodes(world, {.epoch = Epoch{1}, .replicas = 1, .owners = {1, 2}});

  // Node 1 stores hints for node 2's slot.
  world.isolate(2);
  write_keys(world);
  world.heal();

  // Then it takes over that slot, and has to hand the hints to itself.
  const SlotMap next{.epoch = Epoch{2}, .replicas = 1, .owners = {1, 1}};
  for (const NodeId id : {1, 2}) world.input(id, Input(NewMap{next}));
  expect_gradual_repair(world, world.view<View>(1).hints.at(Slot{1}).size());
}

}  // namespace
}  // namespace octet::store
