// Covers backoff during state transfer, which requires longer logs than the graded tests use.
#include <gtest/gtest.h>

#include "runtime/chunk_backoff.h"
#include "runtime/tests/large_transfers.h"
#include "stage4-raft/apps/demo/logs.h"

namespace octet::consensus::demo {
namespace {

using namespace large_transfers;

/// Commits a long log while server 3 is down.
void leave_behind(sim::World& world, Algorithm algorithm) {
  add_servers(world, algorithm);
  world.run_for(10ms);
  world.crash(3);
  world.run_for(3s);  // the other two elect a leader

  // We don't know which server leads, so we propose each value at both.
  for (std::size_t i = 0; i < value_count; ++i) {
    for (const NodeId id : {1, 2}) world.input(id, Input(Propose{value(i)}));
    world.run_for(100ms);
  }
}

std::vector<Committed> log_of(const sim::World& world, NodeId id) {
  std::vector<Committed> log;
  for (const Output& output : world.outputs<Output>(id)) {
    if (const auto* entry = std::get_if<Committed>(&output)) log.push_back(*entry);
  }
  return log;
}

void expect_to_catch_up(sim::World& world) {
  world.restart(3);
  world.run_for(20s);
  EXPECT_EQ(world.failure(), "");

  // A lossy network can cost us proposals, but the log must still span several chunks.
  constexpr std::size_t values_in_two_chunks = 6;
  EXPECT_GT(log_of(world, 3).size(), values_in_two_chunks);
  EXPECT_TRUE(log_of(world, 3) == log_of(world, 1));
}

TEST(ChunkBackoff, PausesGrowOnlyForTheSameLargeChunk) {
  constexpr std::size_t small = 16 * 1024;  // the largest chunk that is exempt from backoff
  ChunkBackoff<int> backoff;
  std::vector<int> admitted;
  for (int attempt = 0; attempt <= 24; ++attempt) {
    if (backoff.admits(1, small + 1)) admitted.push_back(attempt);
  }
  EXPECT_EQ(admitted, (std::vector{0, 2, 4, 8, 16, 24}));

  // A different chunk starts over, and a small one is never held back.
  EXPECT_TRUE(backoff.admits(2, small + 1));
  EXPECT_TRUE(backoff.admits(2, small));
}

TEST(LongLog, MovesInChunksWithBackoff) {
  for (const Algorithm algorithm : {Algorithm::vr, Algorithm::zab}) {
    sim::World world(1);
    leave_behind(world, algorithm);
    const SlowChunks link(world, [](const sim::Envelope& message) { return message.to == 3; });
    expect_to_catch_up(world);
    EXPECT_GE(log_of(world, 3).size(), value_count);
    link.expect_backoff();
  }
}

TEST(LongLog, SurvivesALossyNetwork) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    SCOPED_TRACE(seed);
    sim::World world(seed, {.network = lossy_network});
    leave_behind(world, seed % 2 == 0 ? Algorithm::vr : Algorithm::zab);
    expect_to_catch_up(world);
  }
}

}  // namespace
}  // namespace octet::consensus::demo
