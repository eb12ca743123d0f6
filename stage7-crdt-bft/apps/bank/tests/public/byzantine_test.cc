#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>

#include "runtime/sim/world.h"
#include "stage7-crdt-bft/apps/bank/nodes.h"

namespace octet::bank {
namespace {

using namespace std::chrono_literals;
using pbft::ReplicaView;
using sim::World;
using Kind = Behavior::Kind;
using Balances = std::vector<std::optional<std::uint64_t>>;

const std::vector<NodeId> replicas = {1, 2, 3, 4};

/// Simulates the processes of `./lab cluster 7 --pbft 4`.
class Demo {
 public:
  Demo() {
    const Setup setup{.common = {.replicas = replicas}};
    for (const NodeId id : replicas) {
      world.add(id, [=] { return make_byzantine_replica(id, setup); });
    }
    world.add(gateway, [=] { return make_gateway(setup); });
    world.listen<GatewayOutput>(gateway, [this](const GatewayOutput& output) {
      if (const auto* paid = std::get_if<Paid>(&output)) results_.push_back(paid->balance);
    });
  }

  void set_behavior(Kind kind, const std::vector<NodeId>& faulty_nodes) {
    const std::vector<NodeId> colluders =
        kind == Kind::equivocate ? faulty_nodes : std::vector<NodeId>();
    for (const NodeId id : faulty_nodes) world.input(id, ReplicaInput(Behavior{kind, colluders}));
  }

  /// Submits concurrent payments and returns the balances that the clients accept.
  Balances pay(const std::vector<Payment>& payments) {
    results_.clear();
    world.input(gateway, GatewayInput(Pay{payments}));
    world.run_until([&] { return results_.size() == payments.size(); }, 20s);
    world.run_for(2s);  // let the slowest replicas catch up
    return results_;
  }

  pbft::Bank bank(NodeId replica) const { return world.view<ReplicaView>(replica).bank; }

  World world{1};

 private:
  Balances results_;
};

TEST(BankDemo, OneFaultyReplicaOfFourChangesNothing) {
  for (const Kind kind : {Kind::silent, Kind::wrong_replies, Kind::equivocate}) {
    for (const NodeId faulty : replicas) {
      Demo demo;
      EXPECT_EQ(demo.pay({{"", "till", 100}}), Balances{100});

      demo.set_behavior(kind, {faulty});
      Balances both = demo.pay({{"till", "bob", 100}, {"till", "dan", 100}});
      std::ranges::sort(both);
      EXPECT_EQ(both, (Balances{std::nullopt, 100})) << faulty.value;

      demo.set_behavior(Kind::honest, {faulty});
      EXPECT_EQ(demo.pay({{"", "till", 5}}), Balances{5});

      const NodeId correct = faulty == NodeId(1) ? 2 : 1;
      for (const NodeId id : replicas) {
        EXPECT_TRUE(id == faulty || demo.bank(id) == demo.bank(correct)) << id.value;
      }
    }
  }
}

TEST(BankDemo, TwoFaultyReplicasOfFourForgeAResult) {
  Demo demo;
  demo.set_behavior(Kind::wrong_replies, {3, 4});

  // The forged replies, which add 1,000 to the balance, reach the client before the correct ones.
  demo.world.delay(
      [](const sim::Envelope& message) {
        return message.to == gateway && message.from < NodeId(3);
      },
      100ms);
  EXPECT_EQ(demo.pay({{"", "till", 100}}), Balances{1100});
}

TEST(BankDemo, TwoFaultyReplicasOfFourDoubleSpend) {
  Demo demo;
  demo.pay({{"", "till", 100}});
  demo.set_behavior(Kind::equivocate, {1, 2});
  EXPECT_EQ(demo.pay({{"till", "bob", 100}, {"till", "dan", 100}}), (Balances{100, 100}));
  EXPECT_NE(demo.bank(3), demo.bank(4));
}

}  // namespace
}  // namespace octet::bank
