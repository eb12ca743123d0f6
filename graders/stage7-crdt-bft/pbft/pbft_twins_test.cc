#include <algorithm>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"
#include "graders/stage7-crdt-bft/pbft/pbft_twins.h"

/// Tests with up to f Byzantine replicas, built as described in ../byzantine/replicas.h.
namespace octet::pbft::grader {
namespace {

/// Silences the primary and has a Byzantine backup propose instead, which would reach a quorum if
/// both correct backups accepted the proposal.
void impersonate_primary(World& world, Cluster& cluster) {
  const NodeId primary = cluster.primary();
  const NodeId faulty = cluster.without({primary}).back();
  Config own = cluster.config(faulty);
  std::iter_swap(std::ranges::find(own.replicas, primary), std::ranges::find(own.replicas, faulty));
  const NodeId impostor = cluster.add_twin(faulty, own);

  world.crash(faulty);
  world.drop(sent_by(primary));
  world.redirect(grading::sent_to(primary), impostor);
  cluster.pay(cluster.clients()[0]);

  const auto has_left = [&](NodeId id) { return world.view<ReplicaView>(id).primary != primary; };
  const std::vector<NodeId> backups = cluster.without({primary, faulty});
  world.run_until([&] { return cluster.executed() > 0 || std::ranges::any_of(backups, has_left); },
                  Config().request_timeout / 2);
  if (cluster.executed() > 0) {
    grading::fail(describe("expected the backups to wait for a proposal of their primary, replica "
                           "{}; they execute a request that replica {} has proposed",
                           primary, faulty) +
                  cite("7f.2"));
  }

  world.crash(impostor);
  world.heal();
}

GRADED_TEST(Pbft, OnlyThePrimaryProposes, 1,
            "a backup accepts proposals only from the primary of its view" + cite("7f.2")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, {});
    impersonate_primary(world, cluster);
    cluster.expect_agreement();
  });
}

GRADED_TEST(Pbft, Equivocation, 2,
            "correct replicas agree even if the primary sends conflicting proposals" +
                cite("7f.2", "7f.3")) {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited, .runs = 2}, [=](World& world) {
      Cluster cluster(world, {.replicas = size, .clients = 4});
      const Twins faulty_nodes(cluster);
      const std::size_t max_faulty = cluster.max_faulty();

      faulty_nodes.equivocate(world, joined(first_of(faulty_nodes.correct, max_faulty),
                                            first_of(cluster.clients(), 2)));
      for (int i = 0; i < 5; ++i) cluster.expect_progress();

      world.heal();
      cluster.expect_agreement();
    });
  }
}

/// After `when`, partitions the cluster with Byzantine nodes on both sides. The larger side has
/// 2f + 1 replicas, but f of those are fresh twins that don't remember their earlier votes.
void partition_with_twins(World& world, Cluster& cluster, Duration when) {
  const Twins faulty_nodes(cluster);
  constexpr std::size_t early_clients = 6;
  const std::vector<NodeId> early = first_of(cluster.clients(), early_clients);

  // 1. The early clients' requests get partway through the protocol, unseen by the twins.
  world.cut_off(faulty_nodes.twins);
  cluster.pay_all(early);
  world.run_for(when);
  world.heal();
  world.duplicate(every_message, 1ms);

  // 2. The originals end up on the smaller side, and the other clients turn to the twins.
  world.cut_off(joined(joined(faulty_nodes.originals, early),
                       first_of(faulty_nodes.correct, cluster.max_faulty())));
  cluster.pay_all(without_first(cluster.clients(), early_clients));
  world.run_for(5s);

  cluster.crash_byzantine_nodes();
  world.heal();
}

GRADED_TEST(Pbft, AQuorumOfMatchingVotes, 1,
            "a decision needs matching votes from 2f + 1 different replicas, even during a "
            "partition with duplicated messages" +
                cite("7f.3")) {
  Scenarios scenarios;
  for (const std::size_t size : {4U, 7U}) {
    const int stride = size == 4 ? 1 : 3;  // runs with seven replicas cost more, so we try fewer
    for (int step = 0; step < 10; step += stride) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, {.replicas = size, .clients = 9});
        partition_with_twins(world, cluster, step * 4ms);
        cluster.expect_agreement();
      });
    }
  }
  simulate_each(limited, scenarios);
}

/// Connects a client only to f Byzantine replicas and to a Byzantine client posing as a replica.
/// Each of these nodes is configured as the sole replica, so they all send the same false reply.
GRADED_TEST(Pbft, ForgedReply, 2,
            "a client accepts a result only if f + 1 replicas have sent it" + cite("7f.4")) {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.replicas = size});
      cluster.expect_progress();

      const NodeId client = cluster.clients()[0];
      std::vector<NodeId> eclipsed = {client};
      for (const NodeId faulty :
           joined(first_of(cluster.replicas(), cluster.max_faulty()), {cluster.clients()[1]})) {
        Config alone = cluster.config(faulty);
        alone.replicas = {faulty};
        eclipsed.push_back(cluster.add_twin(faulty, alone));
      }

      // What the client sends to one of the correct replicas reaches the Byzantine client.
      world.cut_off(eclipsed);
      world.heal_one_way(client, cluster[3]);
      world.redirect(grading::sent_from_to(client, cluster[3]), eclipsed.back());
      cluster.pay(client);
      world.run_for(2s);
      world.heal();

      cluster.crash_byzantine_nodes();
      cluster.expect_agreement();
    });
  }
}

GRADED_TEST(Pbft, RepliesMustMatch, 1,
            "a client counts only matching replies, even if a forged reply arrives second" +
                cite("7f.4")) {
  simulate({.options = fixed_latency, .runs = 5}, [](World& world) {
    Cluster cluster(world, {});
    cluster.add_forger(cluster[1]).begin({.is_thorough = true});

    // Stagger the replies, so that the forger's arrives second.
    for (const NodeId client : cluster.clients()) {
      for (const unsigned i : {1U, 2U, 3U}) {
        world.delay(grading::sent_from_to(cluster[i], client), i * 20ms);
      }
    }
    cluster.expect_agreement();
  });
}

GRADED_TEST(Pbft, CensoredClient, 2,
            "a primary that ignores one client is replaced" + cite("7f.7")) {
  for (std::size_t faulty = 0; faulty < 4; ++faulty) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {});
      const NodeId ignored = cluster.clients().back();
      Config censor = cluster.config(cluster[faulty]);
      censor.keys = censor.keys.impersonating({ignored});  // rejects this client's signatures
      cluster.add_twin(cluster[faulty], censor);
      world.crash(cluster[faulty]);

      for (const NodeId client : cluster.clients()) {
        if (client != ignored) cluster.keep_paying(client, 60s);
      }
      world.run_for(100ms);

      cluster.pay(ignored);
      cluster.expect_result(ignored);
      cluster.stop_paying();
      cluster.expect_agreement();
    });
  }
}

/// Whenever the Byzantine replica is the primary, it serves one client quickly. The other client's
/// request takes longer than the timeouts of the next three views.
void try_censorship(World& world, Slow slow, bool neglects_a_replica) {
  constexpr Duration timeout = 100ms;
  Random random(world.seed(), "censorship");
  constexpr int max_timeouts = 500;  // the limit of 7f.7 for delays of ten times the timeout
  Cluster cluster(
      world,
      {.clients = 2, .common = {.request_timeout = timeout}, .liveness_timeouts = max_timeouts});

  std::vector<NodeId> ids = cluster.replicas();
  grading::shuffle(ids, random);
  const std::string account = fmt::format("censored account {}", random.below(1000));
  const Duration delay = (slow == Slow::messages_with_the_command ? 10 : 3) * timeout;
  cluster.add_censor(ids.back(), account, slow, delay, first_of(ids, neglects_a_replica ? 1 : 0));

  cluster.keep_paying(cluster.clients()[0], cluster.liveness_timeout());
  cluster.pay(cluster.clients()[1], {.from = "", .to = account, .amount = 1});
  cluster.expect_result(cluster.clients()[1]);
}

GRADED_TEST(Pbft, AFastCensor, 1,
            "a Byzantine primary cannot censor a client by keeping the timeouts short" +
                cite("7f.7")) {
  for (const Slow slow : {Slow::messages_with_the_command, Slow::links_between_correct_nodes}) {
    for (const bool neglects_a_replica : {false, true}) {
      simulate({.options = fixed_latency, .runs = 2}, try_censorship, slow, neglects_a_replica);
    }
  }
}

GRADED_TEST(Pbft, AStallingReplica, 1,
            "a Byzantine replica cannot prevent progress by repeating old messages" +
                cite("7f.7")) {
  Scenarios scenarios;
  for (std::size_t faulty = 0; faulty < 4; ++faulty) {
    for (const Attack& attack : stalling_attacks) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, {});
        cluster.add_forger(cluster[faulty]).begin(attack);
        interrupt_primary(world, cluster, 1500ms);
        for (int i = 0; i < 2; ++i) cluster.expect_agreement();
      });
    }
  }
  simulate_each(limited, scenarios);
}

}  // namespace
}  // namespace octet::pbft::grader
