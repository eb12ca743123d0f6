
#include <algorithm>
#include <cstddef>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"
#include "graders/stage7-crdt-bft/pbft/pbft_twins.h"
#include "runtime/describe.h"

/// Byzantine nodes invent votes, proofs and views.
namespace octet::pbft::grader {
namespace {

/// One replica and one client see only the Byzantine node, which plays all other replicas for them.
void eclipse(World& world, Cluster& cluster, NodeId faulty, NodeId victim) {
  const std::vector<NodeId> others = cluster.without({faulty, victim});
  const Config config = impersonating(others, cluster, faulty);
  std::vector<NodeId> sybils = {faulty};
  for (const NodeId id : others) {
    sybils.push_back(cluster.add_impostor(faulty, id, make_replica(config)));
  }
  world.cut_off(joined(sybils, {victim, cluster.clients()[0]}));
  for (std::size_t i = 0; i < others.size(); ++i) {
    const NodeId id = others[i];
    for (const NodeId sybil : sybils) world.heal_one_way(sybil, id);
    const auto is_between_sybils = [=](const sim::Envelope& message) {
      return message.to == id && std::ranges::count(sybils, message.from) > 0;
    };
    world.redirect(is_between_sybils, sybils[i + 1]);
  }
}

/// For one replica and one client, two Byzantine clients take the places of the other replicas.
/// They vote for what a twin of the primary proposes, and reply.
void let_clients_vote(World& world, Cluster& cluster) {
  const NodeId primary = cluster.primary();
  const std::vector<NodeId> others = cluster.without({primary});
  const std::vector<NodeId> faulty_nodes = {primary, cluster.clients()[2], cluster.clients()[3]};
  std::vector<NodeId> sybils;
  for (const NodeId faulty : faulty_nodes) {
    Config own = cluster.config(faulty);
    std::ranges::replace(own.replicas, others[1], faulty_nodes[1]);
    std::ranges::replace(own.replicas, others[2], faulty_nodes[2]);
    sybils.push_back(cluster.add_twin(faulty, own));
  }
  for (const NodeId client : {faulty_nodes[1], faulty_nodes[2]}) cluster.crash_client(client);
  world.cut_off(joined(sybils, {others[0], cluster.clients()[0]}));
  cluster.pay_all();
  world.run_for(400ms);
  for (const NodeId id : joined(sybils, {primary})) world.crash(id);
  world.heal();
}

/// The primary is isolated, and a backup proposes a request in its place. With the votes of this
/// Byzantine node, the two correct backups would be enough.
void impersonate_primary(World& world, Cluster& cluster) {
  const NodeId primary = cluster.primary();
  const NodeId faulty = cluster.without({primary}).back();
  const NodeId impostor = cluster.add_impostor(
      faulty, primary, make_replica(impersonating({primary}, cluster, faulty)));
  world.crash(faulty).drop(sent_by(primary));
  world.redirect(grading::sent_to(primary), impostor);
  cluster.pay(cluster.clients()[0]);
  const auto has_left = [&](NodeId id) { return world.view<ReplicaView>(id).primary != primary; };
  const std::vector<NodeId> backups = cluster.without({primary, faulty});
  world.run_until([&] { return cluster.executed() > 0 || std::ranges::any_of(backups, has_left); },
                  Config().request_timeout / 2);
  if (cluster.executed() > 0) {
    grading::fail(
        describe("expected the backups to wait for a proposal of their primary, replica {}; "
                 "they execute a request that replica {} has proposed (7f.2)",
                 primary, faulty));
  }
  world.crash(impostor).heal();
}

/// Runs until this replica has executed a request, because it receives everything before all
/// others.
void execute_first_at(World& world, Cluster& cluster, NodeId first) {
  world.delay([=](const sim::Envelope& message) { return message.to != first; }, 50ms);
  cluster.pay(cluster.clients()[0]);
  world.run_until([&] { return cluster.executed() > 0; }, cluster.liveness_timeout());
  world.heal();
}

/// One replica executes a request, and is isolated at once. The Byzantine node plays all replicas
/// except the primary for itself. So they begin the next view, where they know nothing of this
/// request, and order another one. The correct replicas receive what the Byzantine node sends
/// there.
void forge_view(World& world, Cluster& cluster, NodeId faulty) {
  const NodeId primary = cluster.primary();
  const NodeId client = cluster.clients()[1];
  const std::vector<NodeId> others = cluster.without({faulty, primary});
  execute_first_at(world, cluster, others[0]);

  const std::vector<NodeId> sybils = cluster.add_sybils(faulty, {others[0], others[1]});
  world.crash(faulty).partition({sybils, {client, primary, others[1]}});
  for (const NodeId id : {primary, others[1]}) world.heal_one_way(sybils[0], id);
  for (const NodeId sybil : sybils) world.heal_one_way(client, sybil);
  cluster.pay(client);
  world.run_for(3s);
  for (const NodeId sybil : sybils) world.crash(sybil);
  world.heal();
}

/// The Byzantine node plays all replicas for itself. They reach each other so late that they leave
/// one view after the other. The correct replicas receive that, until the Byzantine node wants a
/// view in which it is the primary.
void run_through_views(World& world, Cluster& cluster, NodeId faulty) {
  const NodeId client = cluster.clients().back();
  std::vector<NodeId> sybils;
  for (const NodeId id : cluster.replicas()) sybils.push_back(cluster.add_sybil(faulty, id));
  const NodeId own =
      sybils[std::ranges::find(cluster.replicas(), faulty) - cluster.replicas().begin()];
  const auto is_between_sybils = [=](const sim::Envelope& message) {
    return message.from != message.to && std::ranges::count(sybils, message.from) > 0 &&
           std::ranges::count(sybils, message.to) > 0;
  };
  world.crash(faulty).partition({sybils, cluster.replicas()}).delay(is_between_sybils, 40s);
  for (const NodeId sybil : sybils) world.heal_one_way(client, sybil);
  for (const NodeId id : cluster.replicas()) world.heal_one_way(own, id);
  cluster.pay(client);
  const auto is_late = [&] {
    const ReplicaView seen = world.view<ReplicaView>(own);
    return seen.view > 5 && seen.primary == faulty;
  };
  world.run_until(is_late, 400s);
  world.run_for(100ms);
  for (const NodeId sybil : sybils) world.crash(sybil);
  cluster.crash_client(client);
  world.heal();
}

/// Two Byzantine replicas of seven believe that there are only four. One of them begins the next
/// view when three have left for it, of which none knows what the others have executed.
void begin_view_without_quorum(World& world, Cluster& cluster) {
  const NodeId lagging = cluster[3];
  const std::vector<NodeId> victims = {cluster[0], cluster[4]};
  std::vector<NodeId> twins;
  for (const NodeId faulty : {cluster[1], cluster[2]}) {
    for (const NodeId fourth : victims) {
      Config own = cluster.config(faulty);
      own.replicas = {fourth, cluster[1], cluster[2], lagging};
      twins.push_back(cluster.add_twin(faulty, own));
    }
  }
  world.cut_off(joined(twins, {lagging, cluster.clients()[0]}));
  cluster.pay_all();
  world.run_until([&] { return world.view<ReplicaView>(lagging).view > 0; }, 2s);
  world.crash(cluster[1]).crash(cluster[2]).reconnect(joined(joined(twins, victims), {lagging}));
  world.run_for(200ms);
  for (const NodeId twin : twins) world.crash(twin);
  world.heal();
}

/// The Byzantine node plays all replicas for itself. They first execute requests that nobody else
/// knows, and then three clients pay `rounds` times. The correct replicas receive the Byzantine
/// node's checkpoints and proofs, and what it says when the primary fails.
void forge_history(World& world, Cluster& cluster, NodeId faulty, int rounds) {
  const std::vector<NodeId> hidden = without_first(cluster.clients(), 3);
  const std::vector<NodeId> sybils = cluster.add_sybils(faulty, cluster.without({faulty}));
  world.crash(faulty).cut_off(sybils);
  grading::cut(world, hidden, cluster.replicas());
  for (const NodeId client : cluster.clients()) {
    for (const NodeId sybil : sybils) world.heal_one_way(client, sybil);
  }
  for (const NodeId client : hidden) {  // one after the other, so that they share no batch
    cluster.pay(client);
    cluster.crash_client(client);
    world.run_for(100ms);
  }
  world.reconnect(joined(cluster.replicas(), {sybils[0]})).run_for(1s);
  for (int i = 0; i < rounds; ++i) cluster.expect_progress();
  world.isolate(cluster[0]).isolate(sybils[1]);
  cluster.pay_all();
  world.run_for(1500ms);
  for (const NodeId sybil : sybils) world.crash(sybil);
  world.heal();
}

/// This Byzantine node signs with the key of another node, and does not notice.
Config with_a_wrong_key(const Cluster& cluster, NodeId faulty) {
  Config config = cluster.config(faulty);
  config.keys = cluster.config(cluster.clients().back()).keys.impersonating({faulty});
  return config;
}

GRADED_TEST(Pbft, ForgedVotes, 1,
            "a replica knows who has proposed, voted, left a view or signed a proof, whatever a "
            "Byzantine node sends (7f.2, 7f.3, 7f.7)") {
  Scenarios scenarios;
  Scenarios fixed_latency_scenarios;
  for (const std::size_t size : {4U, 7U}) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, {.replicas = size, .clients = 4});
      const Twins faulty_nodes(cluster);
      eclipse(world, cluster, cluster.primary(), faulty_nodes.correct[0]);
      cluster.pay_all();
      world.run_for(400ms).heal();
      faulty_nodes.crash(world);
      cluster.expect_agreement();
    });
  }
  scenarios.emplace_back([](World& world) {
    Cluster cluster(world, {.clients = 4});
    let_clients_vote(world, cluster);
    cluster.expect_agreement();
  });
  fixed_latency_scenarios.emplace_back([](World& world) {
    Cluster cluster(world, {});
    impersonate_primary(world, cluster);
    cluster.expect_agreement();
  });
  for (std::size_t faulty = 0; faulty < 4; ++faulty) {  // any replica may be the next primary
    fixed_latency_scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, {});
      forge_view(world, cluster, cluster[faulty]);
      cluster.expect_agreement();
    });
  }
  fixed_latency_scenarios.emplace_back([](World& world) {
    Cluster cluster(world, {});
    run_through_views(world, cluster, cluster[2]);
    cluster.expect_agreement();
    interrupt_primary(world, cluster, 1500ms);  // with the Byzantine node, f + 1 replicas have left
    cluster.expect_agreement();
  });
  fixed_latency_scenarios.emplace_back([](World& world) {
    Cluster cluster(world, {.replicas = 7});
    begin_view_without_quorum(world, cluster);
    cluster.expect_agreement();
  });
  for (const std::size_t ahead : {1U, 10U, 22U}) {
    fixed_latency_scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, {.clients = 3 + ahead});
      forge_history(world, cluster, cluster[3], ahead == 1 ? 4 : 0);
      cluster.expect_agreement();
    });
  }
  for (std::size_t misconfigured = 0; misconfigured < 4; ++misconfigured) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, {.misconfigured = misconfigured, .misconfigure = with_a_wrong_key});
      for (int i = 0; i < 3; ++i) cluster.expect_progress();
      interrupt_primary(world, cluster, 2s);
      cluster.expect_agreement();
    });
  }
  simulate_each(limited, scenarios);
  simulate_each(fixed_latency, fixed_latency_scenarios);
}

}  // namespace
}  // namespace octet::pbft::grader
