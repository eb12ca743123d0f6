// Tests how the reference batches requests. The graded tests don't, because batching is optional.
#include <gtest/gtest.h>

#include "runtime/sim/world.h"
#include "stage4-raft/api/solution.h"

namespace octet::kv {
namespace {

using namespace std::chrono_literals;

/// Returns how many log entries a server uses for `puts` simultaneous writes.
std::uint64_t commands_for(std::uint64_t puts, const std::string& value) {
  sim::World world(1, {.network = {.min_latency = 1ms, .max_latency = 1ms}});
  world.add(1, [] { return make_kv_server({.servers = {1}}, consensus::Algorithm::raft); });
  world.add(2, [] { return make_kv_client({.servers = {1}}); });
  world.run_for(1s);

  const Index before = world.view<View>(1).applied;
  for (std::uint64_t i = 1; i <= puts; ++i) world.input(2, ClientInput(Call{i, Put{"k", value}}));
  world.run_for(ClientConfig().retry_interval / 2);

  EXPECT_EQ(world.outputs<ClientOutput>(2).size(), puts) << "no put should need a retry";
  return world.view<View>(1).applied - before;
}

TEST(Batches, RequestsThatArriveTogetherShareACommand) {
  EXPECT_EQ(commands_for(/*puts=*/10, "short"), 1U);
}

TEST(Batches, ACommandHasALimit) {
  // A command is limited both in its number of requests and in its size.
  EXPECT_EQ(commands_for(/*puts=*/250, "short"), 3U);
  EXPECT_EQ(commands_for(/*puts=*/3, std::string(100'000, 'x')), 3U);
}

}  // namespace
}  // namespace octet::kv
