#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"
#include "graders/stage7-crdt-bft/pbft/pbft_liars.h"

/// Liars invent votes, proofs and views.
namespace octet::pbft::trial {
namespace {

/// One replica and one client see only the liar, who plays all other replicas for them.
void deceive(World& world, Cluster& cluster, NodeId liar, NodeId deceived) {
  const std::vector<NodeId> others = cluster.without({liar, deceived});
  const Config config = posing_as(others, cluster, liar);
  std::vector<NodeId> actors = {liar};
  for (const NodeId id : others) {
    actors.push_back(cluster.add_impostor(liar, id, make_replica(config)));
  }
  world.cut_off(joined(actors, {deceived, cluster.clients()[0]}));
  for (std::size_t i = 0; i < others.size(); ++i) {
    const NodeId id = others[i];
    for (const NodeId actor : actors) world.heal_one_way(actor, id);
    const auto is_on_stage = [=](const sim::Envelope& message) {
      return message.to == id && std::ranges::count(actors, message.from) > 0;
    };
    world.redirect(is_on_stage, actors[i + 1]);
  }
}

/// For one replica and one client, two lying clients take the places of the other replicas. They
/// vote for what a twin of the primary proposes, and reply.
void let_clients_vote(World& world, Cluster& cluster) {
  const NodeId primary = cluster.primary();
  const std::vector<NodeId> others = cluster.without({primary});
  const std::vector<NodeId> liars = {primary, cluster.clients()[2], cluster.clients()[3]};
  std::vector<NodeId> actors;
  for (const NodeId liar : liars) {
    Config own = cluster.config(liar);
    std::ranges::replace(own.replicas, others[1], liars[1]);
    std::ranges::replace(own.replicas, others[2], liars[2]);
    actors.push_back(cluster.add_twin(liar, own));
  }
  for (const NodeId client : {liars[1], liars[2]}) cluster.give_up(client);
  world.cut_off(joined(actors, {others[0], cluster.clients()[0]}));
  cluster.pay_all();
  world.run_for(400ms);
  for (const NodeId id : joined(actors, {primary})) world.crash(id);
  world.heal();
}

/// The primary is isolated, and a backup proposes a request in its place. With the votes of this
/// liar, the two correct backups would be enough.
void usurp_the_primary(World& world, Cluster& cluster) {
  const NodeId primary = cluster.primary();
  const NodeId liar = cluster.without({primary}).back();
  const NodeId usurper =
      cluster.add_impostor(liar, primary, make_replica(posing_as({primary}, cluster, liar)));
  world.crash(liar).drop(sent_by(primary));
  world.redirect([=](const sim::Envelope& message) { return message.to == primary; }, usurper);
  cluster.pay(cluster.clients()[0]);
  const auto has_left = [&](NodeId id) { return world.view<ReplicaView>(id).primary != primary; };
  const std::vector<NodeId> backups = cluster.without({primary, liar});
  world.run_until([&] { return cluster.executed() > 0 || std::ranges::any_of(backups, has_left); },
                  Config().request_timeout / 2);
  if (cluster.executed() > 0) {
    grading::fail(
        fmt::format("expected the backups to wait for a proposal of their primary, replica {}; "
                    "they execute a request that replica {} has proposed (7f.2)",
                    primary.value, liar.value));
  }
  world.crash(usurper).heal();
}

/// Runs until this replica has executed a request, because it hears everything before all others.
void let_execute_first(World& world, Cluster& cluster, NodeId first) {
  world.delay([=](const sim::Envelope& message) { return message.to != first; }, 50ms);
  cluster.pay(cluster.clients()[0]);
  world.run_until([&] { return cluster.executed() > 0; }, cluster.patience());
  world.heal();
}

/// One replica executes a request, and is isolated at once. The liar plays all replicas except the
/// primary for itself. So they begin the next view, where they know nothing of this request, and
/// order another one. The correct replicas hear what the liar says there.
void invent_view(World& world, Cluster& cluster, NodeId liar) {
  const NodeId primary = cluster.primary();
  const NodeId client = cluster.clients()[1];
  const std::vector<NodeId> others = cluster.without({liar, primary});
  let_execute_first(world, cluster, others[0]);

  const std::vector<NodeId> actors = {cluster.add_actor(liar, liar),
                                      cluster.add_actor(liar, others[0]),
                                      cluster.add_actor(liar, others[1])};
  world.crash(liar).partition({actors, {client, primary, others[1]}});
  for (const NodeId id : {primary, others[1]}) world.heal_one_way(actors[0], id);
  for (const NodeId actor : actors) world.heal_one_way(client, actor);
  cluster.pay(client);
  world.run_for(3s);
  for (const NodeId actor : actors) world.crash(actor);
  world.heal();
}

/// The liar plays all replicas for itself. They hear each other so late that they leave one view
/// after the other. The correct replicas hear that, until the liar wants a view in which it is the
/// primary.
void run_through_views(World& world, Cluster& cluster, NodeId liar) {
  const NodeId client = cluster.clients().back();
  std::vector<NodeId> actors;
  for (const NodeId id : cluster.replicas()) actors.push_back(cluster.add_actor(liar, id));
  const NodeId own =
      actors[std::ranges::find(cluster.replicas(), liar) - cluster.replicas().begin()];
  const auto is_on_stage = [=](const sim::Envelope& message) {
    return message.from != message.to && std::ranges::count(actors, message.from) > 0 &&
           std::ranges::count(actors, message.to) > 0;
  };
  world.crash(liar).partition({actors, cluster.replicas()}).delay(is_on_stage, 40s);
  for (const NodeId actor : actors) world.heal_one_way(client, actor);
  for (const NodeId id : cluster.replicas()) world.heal_one_way(own, id);
  cluster.pay(client);
  const auto is_late = [&] {
    const ReplicaView seen = world.view<ReplicaView>(own);
    return seen.view > 5 && seen.primary == liar;
  };
  world.run_until(is_late, 400s);
  world.run_for(100ms);
  for (const NodeId actor : actors) world.crash(actor);
  cluster.give_up(client);
  world.heal();
}

/// Two liars of seven replicas believe that there are only four. One of them begins the next view
/// when three have left for it, of which none knows what the others have executed.
void begin_view_with_few(World& world, Cluster& cluster) {
  const NodeId ignorant = cluster[3];
  const std::vector<NodeId> deceived = {cluster[0], cluster[4]};
  std::vector<NodeId> twins;
  for (const NodeId liar : {cluster[1], cluster[2]}) {
    for (const NodeId fourth : deceived) {
      Config own = cluster.config(liar);
      own.replicas = {fourth, cluster[1], cluster[2], ignorant};
      twins.push_back(cluster.add_twin(liar, own));
    }
  }
  world.cut_off(joined(twins, {ignorant, cluster.clients()[0]}));
  cluster.pay_all();
  world.run_until([&] { return world.view<ReplicaView>(ignorant).view > 0; }, 2s);
  world.crash(cluster[1]).crash(cluster[2]).join(joined(joined(twins, deceived), {ignorant}));
  world.run_for(200ms);
  for (const NodeId twin : twins) world.crash(twin);
  world.heal();
}

/// The liar plays all replicas for itself. They first execute requests that nobody else knows, and
/// then three clients pay `rounds` times. The correct replicas hear the liar's checkpoints and
/// proofs, and what it says when the primary fails.
void invent_history(World& world, Cluster& cluster, NodeId liar, int rounds) {
  const std::vector<NodeId> hidden = without_first(cluster.clients(), 3);
  std::vector<NodeId> actors = {cluster.add_actor(liar, liar)};
  for (const NodeId id : cluster.without({liar})) actors.push_back(cluster.add_actor(liar, id));
  world.crash(liar).cut_off(actors);
  grading::cut(world, hidden, cluster.replicas());
  for (const NodeId client : cluster.clients()) {
    for (const NodeId actor : actors) world.heal_one_way(client, actor);
  }
  for (const NodeId client : hidden) {  // one after the other, so that they share no batch
    cluster.pay(client);
    cluster.give_up(client);
    world.run_for(100ms);
  }
  world.join(joined(cluster.replicas(), {actors[0]})).run_for(1s);
  for (int i = 0; i < rounds; ++i) cluster.expect_progress();
  world.isolate(cluster[0]).isolate(actors[1]);
  cluster.pay_all();
  world.run_for(1500ms);
  for (const NodeId actor : actors) world.crash(actor);
  world.heal();
}

/// This liar signs with the key of another node, and does not notice.
Config with_a_wrong_key(const Cluster& cluster, NodeId liar) {
  Config config = cluster.config(liar);
  config.keys = cluster.config(cluster.clients().back()).keys.posing_as({liar});
  return config;
}

GRADED_TEST(
    Pbft, ForgedVotes, 1,
    "a replica knows who has proposed, voted, left a view or signed a proof, whatever a liar says "
    "(7f.2, 7f.3, 7f.7)") {
  Scenes scenes;
  Scenes timed;
  for (const std::size_t size : {4U, 7U}) {
    scenes.emplace_back([=](World& world) {
      Cluster cluster(world, {.replicas = size, .clients = 4});
      const Liars liars(cluster);
      deceive(world, cluster, cluster.primary(), liars.correct[0]);
      cluster.pay_all();
      world.run_for(400ms).heal();
      liars.crash(world);
      cluster.expect_agreement();
    });
  }
  scenes.emplace_back([](World& world) {
    Cluster cluster(world, {.clients = 4});
    let_clients_vote(world, cluster);
    cluster.expect_agreement();
  });
  timed.emplace_back([](World& world) {
    Cluster cluster(world, {});
    usurp_the_primary(world, cluster);
    cluster.expect_agreement();
  });
  for (std::size_t liar = 0; liar < 4; ++liar) {  // any replica may be the next primary
    timed.emplace_back([=](World& world) {
      Cluster cluster(world, {});
      invent_view(world, cluster, cluster[liar]);
      cluster.expect_agreement();
    });
  }
  timed.emplace_back([](World& world) {
    Cluster cluster(world, {});
    run_through_views(world, cluster, cluster[2]);
    cluster.expect_agreement();
    interrupt_primary(world, cluster, 1500ms);  // with the liar, f + 1 replicas have left
    cluster.expect_agreement();
  });
  timed.emplace_back([](World& world) {
    Cluster cluster(world, {.replicas = 7});
    begin_view_with_few(world, cluster);
    cluster.expect_agreement();
  });
  for (const std::size_t ahead : {1U, 10U, 22U}) {
    timed.emplace_back([=](World& world) {
      Cluster cluster(world, {.clients = 3 + ahead});
      invent_history(world, cluster, cluster[3], ahead == 1 ? 4 : 0);
      cluster.expect_agreement();
    });
  }
  for (std::size_t misled = 0; misled < 4; ++misled) {
    scenes.emplace_back([=](World& world) {
      Cluster cluster(world, {.misled = misled, .mislead = with_a_wrong_key});
      for (int i = 0; i < 3; ++i) cluster.expect_progress();
      interrupt_primary(world, cluster, 2s);
      cluster.expect_agreement();
    });
  }
  simulate_each(limited, scenes);
  simulate_each(even, timed);
}

}  // namespace
}  // namespace octet::pbft::trial
