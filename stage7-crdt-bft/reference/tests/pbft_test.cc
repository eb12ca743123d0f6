#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <variant>
#include <vector>

#include "pbft/replica.h"
#include "runtime/sim/host.h"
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

TEST(PbftRequests, ACorruptCopyDoesNotHideARequestFromTheNextPrimary) {
  const std::vector<NodeId> replicas = {1, 2, 3, 4};
  const NodeId client = 5;
  const auto keys = make_keys({1, 2, 3, 4, client}, Signing::simulated, 1);
  const Duration now{};
  sim::Host host(2, 2, {}, 1, now);
  ReplicaContext ctx(host);
  Replica replica(Config{.replicas = replicas, .keys = keys.at(2)});
  const Request content{1, {.to = "ann", .amount = 5}};
  SignedRequest request{client, content, {}, keys.at(client).authenticate(content, replicas)};
  replica.on(PrePrepare{0, 1, {request}}, 1, ctx);
  request.signature = keys.at(client).sign(AuthenticatedRequest{content, request.authenticator});
  replica.on(request, client, ctx);
  const ViewChange change{1, {}, {}};
  replica.on(SignedViewChange{change, keys.at(3).sign(change)}, 3, ctx);
  replica.on(SignedViewChange{change, keys.at(4).sign(change)}, 4, ctx);
  const auto is_proposal = [](const ReplicaContext::Effect& effect) {
    const auto* send = std::get_if<Effects<ReplicaProtocol>::Send>(&effect);
    return send != nullptr && std::holds_alternative<PrePrepare>(send->message);
  };
  EXPECT_TRUE(std::ranges::any_of(ctx.effects(), is_proposal));
}

}  // namespace
}  // namespace octet::pbft
