// Tests chunk sizes and retries, which the grader doesn't limit because students are allowed to
// send a slot in one message.
#include <gtest/gtest.h>

#include "graders/harness/nemesis/nemesis.h"
#include "runtime/tests/large_transfers.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::rebalancing {
namespace {

using namespace large_transfers;

constexpr std::uint64_t writer = 1;  // client ids
constexpr std::uint64_t reader = 2;

/// Returns a map with a single slot.
slots::SlotMap owned_by(NodeId owner, Epoch epoch) {
  return {.epoch = epoch, .replicas = 1, .owners = {owner}};
}

/// Three servers with one large slot, which server 1 owns.
void add_servers(sim::World& world) {
  for (const NodeId id : {1, 2, 3}) {
    world.add(id, [] { return make_shard_server({owned_by(1, Epoch{1})}); });
  }
  for (std::uint64_t i = 0; i < value_count; ++i) {
    world.input(1, Input(Request{{writer, i}, Put{std::to_string(i), value(i)}}));
  }
  world.run_for(1s);
}

void move_to(sim::World& world, NodeId owner, Epoch epoch) {
  for (const NodeId id : {1, 2, 3}) world.input(id, Input(NewMap{owned_by(owner, epoch)}));
}

void expect_values_at(sim::World& world, NodeId owner) {
  for (std::uint64_t i = 0; i < value_count; ++i) {
    world.input(owner, Input(Request{{reader, i}, Get{std::to_string(i)}}));
    world.run_for(10ms);
    ASSERT_TRUE(world.outputs<Output>(owner).back() ==
                Output(Done{{reader, i}, Found{value(i), /*version=*/1}}));
  }
  EXPECT_EQ(world.failure(), "");
}

TEST(LargeSlot, MovesInChunksWithBackoff) {
  sim::World world(1);
  add_servers(world);
  const SlowChunks link(world, [](const sim::Envelope& message) { return message.to == 2; });

  move_to(world, 2, Epoch{2});
  world.run_for(20s);  // enough for every chunk to wait out its delay

  expect_values_at(world, 2);
  link.expect_backoff();
}

TEST(LargeSlot, SurvivesRandomFaults) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    SCOPED_TRACE(seed);
    sim::World world(seed, {.network = lossy_network});
    add_servers(world);
    std::uint64_t epoch = 1;

    const auto move = [&](NodeId to, Random&) { move_to(world, to, Epoch{++epoch}); };
    grading::run_nemesis(world,
                         {.nodes = {1, 2, 3}, .timeout = 500ms, .turns = 12, .workload = {move}});

    move_to(world, 2, Epoch{++epoch});
    world.run_for(30s);  // the network still loses and delays messages
    expect_values_at(world, 2);
  }
}

}  // namespace
}  // namespace octet::rebalancing
