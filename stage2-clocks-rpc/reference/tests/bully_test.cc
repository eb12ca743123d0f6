#include "elections/bully.h"

#include <gtest/gtest.h>

#include <chrono>

#include "runtime/sim/world.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::election::bully {
namespace {

using namespace std::chrono_literals;

TEST(Bully, ARestartedProcessIgnoresADeadWinner) {
  sim::World world(1, {.network = {.min_latency = 1ms, .max_latency = 1ms}});
  const Config config{.members = {3, 12, 40}, .max_delay = 10ms};
  for (const NodeId id : config.members) world.add(id, [=] { return make_node(Bully(config)); });
  world.run_for(1s).crash(12);
  world.delay([](const sim::Envelope& sent) { return sent.from == 40 && sent.to == 12; }, 8ms);
  world.input(40, Input(Elect{})).run_for(22ms).crash(40);  // just after its announcement
  // Process 12 misses the query from 3, but is back in time for the announcement.
  world.input(3, Input(Elect{})).run_for(3ms).restart(12).run_for(1s);
  EXPECT_EQ(world.outputs<Output>(3).back(), Output(Elected{12}));
  EXPECT_EQ(world.outputs<Output>(12).back(), Output(Elected{12}));
}

}  // namespace
}  // namespace octet::election::bully
