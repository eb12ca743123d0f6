// Tests that the reference's leader keeps serving some reads under overload. The graded tests can't
// require this, because rule 4e.6 doesn't say which reads to reject.
#include <gtest/gtest.h>

#include <algorithm>

#include "runtime/sim/world.h"
#include "stage4-raft/api/solution.h"

namespace octet::raft {
namespace {

using namespace std::chrono_literals;

TEST(Overload, ALeaderStillServesReads) {
  const Config config{.servers = {1, 2}, .reads = Reads::index, .max_waiting_reads = 5};
  sim::World world(1, {.network = {.min_latency = 10ms, .max_latency = 10ms}});
  for (const NodeId id : config.servers) world.add(id, [=] { return make_server(config); });
  world.run_for(5s);

  const NodeId leader = config.servers[world.view<View>(1).role == Role::leader ? 0U : 1U];

  // Twenty reads arrive per round trip, which is four times as many as may wait.
  for (std::uint64_t i = 1; i <= 200; ++i) {
    world.input(leader, Input(Read{i}));
    world.run_for(1ms);
  }

  // The flood lasts for ten round trips, and we expect at least three full batches of reads.
  constexpr int min_served = 15;
  const auto is_served = [](const Output& each) { return std::holds_alternative<ReadAt>(each); };
  EXPECT_GE(std::ranges::count_if(world.outputs<Output>(leader), is_served), min_served);
}

}  // namespace
}  // namespace octet::raft
