#pragma once

#include "graders/harness/world/cut.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"

/// A ByzantineWrapper takes the place of a replica. Each scenario has several variations.
namespace octet::pbft::grader {

struct TamperingScenario {
  NodeId faulty;
  NodeId wrapper;  // its address
  unsigned variation;
};

/// Each replica is the Byzantine node in turn. The primaries of the first two views get more
/// variations.
inline void run_tampering_scenarios(void (*play)(World&, Cluster&, TamperingScenario),
                                    unsigned variations) {
  Scenarios scenarios;
  for (unsigned index = 0; index < 4; ++index) {
    for (unsigned variation = 0; variation < (index < 2 ? 2U : 1U) * variations; ++variation) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, {});
        const NodeId faulty = cluster[index];
        const NodeId wrapper = cluster.add_wrapper(faulty, variation, Config().request_timeout / 3);
        play(world.crash(faulty), cluster, {faulty, wrapper, variation});
        cluster.expect_agreement();
      });
    }
  }
  simulate_each(fixed_latency, scenarios);
}

/// The Byzantine node hears of requests only from other replicas, which know the true ones.
inline void corrupt_pre_prepares(World& world, Cluster& cluster, TamperingScenario scenario) {
  grading::cut(world, cluster.clients(), {scenario.wrapper});
  cluster.pay_all();
  world.run_for(Config().request_timeout + 15ms).heal();
  world.input_bytes(scenario.wrapper, ByzantineWrapper::corrupt);
  cluster.expect_results();
}

/// The replicas prepare requests, and reach each other again just before they leave the view.
inline void corrupt_view_change(World& world, Cluster& cluster, TamperingScenario scenario) {
  cluster.pay_all();
  world.run_for(35ms).partition({}).run_for(Config().request_timeout - 20ms).heal();
  world.input_bytes(scenario.wrapper, ByzantineWrapper::corrupt);
  cluster.expect_results();
}

/// The replicas leave a view in which nothing is prepared. The Byzantine node names other views
/// than the next.
inline void corrupt_view_numbers(World& world, Cluster& cluster, TamperingScenario scenario) {
  world.isolate(cluster.primary() == scenario.faulty ? scenario.wrapper : cluster.primary());
  cluster.pay_all();
  world.run_for(2 * Config().request_timeout + 5ms).heal();
  world.input_bytes(scenario.wrapper, ByzantineWrapper::corrupt_headers);
  cluster.expect_results();
}

/// A replica misses checkpoints, and then receives only from the Byzantine node.
inline void corrupt_state(World& world, Cluster& cluster, TamperingScenario scenario) {
  const NodeId late = cluster.without({scenario.faulty}).back();
  world.isolate(late);
  for (int i = 0; i < 8; ++i) cluster.expect_progress();
  world.heal_one_way(late, scenario.wrapper).heal_one_way(scenario.wrapper, late);
  world.input_bytes(scenario.wrapper, ByzantineWrapper::corrupt)
      .run_for(2 * Config().request_timeout)
      .heal();
}

/// The Byzantine node stops working in the first view, or at some step on the way to the second
/// one.
inline void replay_old_messages(World& world, Cluster& cluster, TamperingScenario scenario) {
  cluster.expect_progress();
  if (scenario.variation > 0) {
    world.isolate(cluster.primary() == scenario.faulty ? scenario.wrapper : cluster.primary());
    cluster.pay_all();
    world.run_for(2 * Config().request_timeout + scenario.variation * 10ms + 5ms).heal();
  }
  world.input_bytes(scenario.wrapper, ByzantineWrapper::replay);
}

}  // namespace octet::pbft::grader
