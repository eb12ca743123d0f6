#include <gtest/gtest.h>

#include <chrono>
#include <vector>

#include "runtime/sim/world.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::pbft {
namespace {

using namespace std::chrono_literals;

TEST(PbftRequests, NumbersMayStartAtZero) {
  const std::vector<NodeId> replicas = {1, 2, 3, 4};
  const NodeId client = 5;
  const auto keys = make_keys({1, 2, 3, 4, client}, Signing::simulated, 1);
  sim::World world(1, {.network = {.min_latency = 1ms, .max_latency = 1ms}});
  for (const NodeId id : replicas) {
    world.add(id, [&, id] { return make_replica({.replicas = replicas, .keys = keys.at(id)}); });
  }
  world.add(client, [&] { return make_client({.replicas = replicas, .keys = keys.at(client)}); });
  world.input(client, ClientInput(Invoke{0, {.to = "ann", .amount = 5}})).run_for(10s);
  EXPECT_EQ(world.outputs<ClientOutput>(client).size(), 1U);
}

}  // namespace
}  // namespace octet::pbft
