#include <algorithm>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/random.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"
#include "graders/stage7-crdt-bft/pbft/pbft_tampering.h"
#include "graders/stage7-crdt-bft/pbft/pbft_twins.h"

/// Up to f replicas are Byzantine.
namespace octet::pbft::grader {
namespace {

/// Divides the replicas, with the Byzantine nodes on both sides. The larger side has 2f + 1
/// replicas, but the Byzantine nodes there have just begun, and know nothing.
void partition_with_twins(World& world, Cluster& cluster, Duration when) {
  const Twins faulty_nodes(cluster);
  const std::vector<NodeId> early = first_of(cluster.clients(), 6);
  world.cut_off(faulty_nodes.twins);
  cluster.pay_all(early);
  world.run_for(when).heal().duplicate(any_message, 1ms);
  world.cut_off(joined(joined(faulty_nodes.originals, early),
                       first_of(faulty_nodes.correct, cluster.max_faulty())));
  cluster.pay_all(without_first(cluster.clients(), 6));
  world.run_for(5s);
  faulty_nodes.crash(world);
  world.heal();
}

GRADED_TEST(Pbft, Equivocation, 1,
            "a decision needs equal votes of 2f + 1 replicas, and repeated votes do not count "
            "(7f.3)") {
  Scenarios scenarios;
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited, .runs = 2}, [=](World& world) {  // the primary equivocates
      Cluster cluster(world, {.replicas = size, .clients = 4});
      const Twins faulty_nodes(cluster);
      const std::size_t max_faulty = cluster.max_faulty();
      faulty_nodes.equivocate(world, joined(first_of(faulty_nodes.correct, max_faulty),
                                            first_of(cluster.clients(), 2)));
      for (int i = 0; i < 5; ++i) cluster.expect_progress();
      world.heal();
      cluster.expect_agreement();
    });
    for (int step = 0; step < 10; step += size == 4 ? 1 : 3) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, {.replicas = size, .clients = 9});
        partition_with_twins(world, cluster, step * 4ms);
        cluster.expect_agreement();
      });
    }
  }
  simulate_each(limited, scenarios);
}

/// This Byzantine node does not know the last client, and signs requests in its name.
Config impersonating_last_client(const Cluster& cluster, NodeId faulty) {
  return impersonating({cluster.clients().back()}, cluster, faulty);
}

/// The primary orders a request. Its twin orders another one first, and then this one again.
void propose_twice(World& world, Cluster& cluster) {
  const NodeId primary = cluster.primary();
  const NodeId twin = cluster.add_twin(primary);
  const NodeId again = cluster.clients()[0];
  const NodeId other = cluster.clients()[1];
  world.partition({joined(cluster.replicas(), {again}), {twin, again, other}});
  world.delay([=](const sim::Envelope& sent) { return sent.from == again && sent.to == twin; },
              400ms);
  cluster.pay_all({again, other});
  world.run_for(350ms).crash(primary);
  for (const NodeId id : cluster.replicas()) world.heal_one_way(twin, id);
  world.run_for(300ms).crash(twin).heal();
}

/// The Byzantine node asks itself for a payment in the name of the last client.
void forge_request(World& world, Cluster& cluster, NodeId faulty) {
  const NodeId impostor = cluster.add_impostor(
      faulty, cluster.clients().back(), make_client(impersonating_last_client(cluster, faulty)));
  const auto is_to_itself = [=](const sim::Envelope& message) {
    return message.from == impostor && message.to == impostor;
  };
  world.redirect(is_to_itself, faulty);
  world.input(impostor, ClientInput(Invoke{100, {"", "attacker", 1000}}));
}

GRADED_TEST(Pbft, ForgedRequests, 1,
            "replicas execute only what the client has signed, and only once, whatever a primary "
            "proposes (7f.2, 7f.4)") {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {});
    propose_twice(world, cluster);
    cluster.expect_agreement();
  });
  for (std::size_t misconfigured = 0; misconfigured < 4; ++misconfigured) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world,
                      {.misconfigured = misconfigured, .misconfigure = impersonating_last_client});
      const NodeId faulty = cluster[misconfigured];
      forge_request(world, cluster, faulty);
      world.run_for(2s);
      cluster.expect_agreement();
      world.corrupt(sent_by(faulty));
      for (int i = 0; i < 5; ++i) cluster.expect_progress();
      cluster.expect_agreement();
    });
    // The next primary has the forged request between two real ones, perhaps in one batch.
    simulate({.options = fixed_latency}, [=](World& world) {
      Cluster cluster(world,
                      {.misconfigured = misconfigured, .misconfigure = impersonating_last_client});
      const NodeId primary = cluster.primary();
      world.isolate(primary);
      cluster.pay(cluster.clients()[0]);
      forge_request(world.run_for(5ms), cluster, cluster[misconfigured]);
      world.isolate(primary).run_for(5ms);
      cluster.pay(cluster.clients()[1]);
      world.run_for(2s).heal();
      cluster.expect_agreement();
    });
  }
  // A client forges the request. This primary has no backups that would notice.
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, {.replicas = 1});
    forge_request(world, cluster, cluster.clients()[0]);
    world.run_for(2s);
    cluster.expect_agreement();
  });
  run_tampering_scenarios(corrupt_pre_prepares, 2);
  run_tampering_scenarios(corrupt_view_change, 2);
  run_tampering_scenarios(corrupt_view_numbers, 1);
}

/// This replica takes itself for the only one. So it executes each request at once.
Config single_replica_config(const Cluster& cluster, NodeId id) {
  Config config = cluster.config(id);
  config.replicas = {id};
  return config;
}

/// The clients receive nothing, so they ask all replicas. When they hear again, a correct replica
/// replies first, the Byzantine node second, and the others later.
void let_faulty_reply_second(World& world, Cluster& cluster, NodeId faulty) {
  const NodeId first = cluster.without({faulty}).front();
  cluster.drop_replies();
  cluster.pay_all();
  world.run_for(1700ms).heal();
  for (const NodeId id : cluster.without({first})) {
    world.delay(sent_by(id), id == faulty ? 20ms : 60ms);
  }
  cluster.expect_results();
  world.heal();
}

GRADED_TEST(Pbft, ForgedReply, 1,
            "a client believes a result only if f + 1 replicas have sent it (7f.4)") {
  for (std::size_t misconfigured = 0; misconfigured < 4; ++misconfigured) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world,
                      {.misconfigured = misconfigured, .misconfigure = single_replica_config});
      const NodeId faulty = cluster[misconfigured];
      const NodeId early = cluster.clients().back();
      world.partition({{faulty, early}});
      cluster.pay(early);
      world.run_for(600ms).heal();
      cluster.crash_client(early);
      const auto is_late = [&](const sim::Envelope& message) {
        return message.from != faulty && std::ranges::count(cluster.clients(), message.to) > 0;
      };
      world.delay(is_late, 30ms);
      for (int i = 0; i < 5; ++i) cluster.expect_progress();
      let_faulty_reply_second(world, cluster, faulty);
      cluster.expect_agreement();
    });
  }
  // Two Byzantine nodes send the same false reply.
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {.replicas = 7});
    cluster.expect_progress();
    std::vector<NodeId> eclipsed = {cluster.clients()[0]};
    for (const NodeId faulty : first_of(cluster.replicas(), 2)) {
      eclipsed.push_back(cluster.add_twin(faulty, single_replica_config(cluster, faulty)));
    }
    world.cut_off(eclipsed);
    cluster.pay(eclipsed[0]);
    world.run_for(2s).crash(eclipsed[1]).crash(eclipsed[2]).heal();
    cluster.expect_agreement();
  });
}

/// A replica misses a checkpoint. Then it hears only from a Byzantine node, which damages all its
/// messages.
void corrupt_state_transfer(World& world, Cluster& cluster, NodeId late, NodeId faulty) {
  world.isolate(late);
  for (int i = 0; i < 15; ++i) cluster.expect_progress();
  world.heal().corrupt(sent_by(faulty));
  for (const NodeId id : cluster.without({faulty})) world.cut_one_way(id, late);
  cluster.drop_replies();
  cluster.pay_all();  // the clients receive nothing, so they ask all replicas
  world.run_for(1500ms).heal();
  cluster.expect_agreement();
}

GRADED_TEST(Pbft, ForgedState, 1,
            "a replica takes over the state of others only if 2f + 1 of them have signed it "
            "(7f.6)") {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {});
    for (char letter = 'a'; letter <= 'z'; ++letter) {  // so most bits of the state are accounts
      cluster.pay(cluster.clients()[0], {"", std::string(100, letter), 1});
      cluster.expect_results();
    }
    for (std::size_t round = 0; round < 6; ++round) {
      const NodeId late = cluster[round % 4];
      corrupt_state_transfer(world, cluster, late, cluster[(round + 1) % 4]);
    }
  });
  run_tampering_scenarios(corrupt_state, 1);
}

GRADED_TEST(Pbft, CensoredClient, 1,
            "a primary is replaced if it serves all clients except one, or only repeats old "
            "messages (7f.7)") {
  for (std::size_t misconfigured = 0; misconfigured < 4; ++misconfigured) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world,
                      {.misconfigured = misconfigured, .misconfigure = impersonating_last_client});
      const NodeId ignored = cluster.clients().back();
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
  run_tampering_scenarios(replay_old_messages, 2);
}

/// Every half second, the Byzantine nodes and their twins talk to other nodes.
void keep_equivocating(World& world, const Twins& faulty_nodes, Duration until) {
  for (Duration at = 0ms; at < until; at += 500ms) {
    world.at(at, [&world, &faulty_nodes, at] {
      grading::Random random(world.seed() + static_cast<std::uint64_t>(at / 1ms), "faces");
      std::vector<NodeId> group;
      for (const NodeId id : world.ids()) {
        if (random.below(2) == 0) group.push_back(id);
      }
      world.reconnect(joined(faulty_nodes.originals, faulty_nodes.twins));
      faulty_nodes.equivocate(world, group);
    });
  }
}

GRADED_TEST(Pbft, RandomFaults, 1,
            "replicas execute the same despite Byzantine nodes, partitions and lost messages, and "
            "go on when the network works again (7f.1 to 7f.7)") {
  const sim::RandomFaults schedule{
      .nodes = {30, 17, 9, 22}, .end = 12s, .pauses = 3, .cuts = 6, .partitions = 3, .drifts = 2};
  const sim::WorldOptions unreliable{.network = {.loss = 1_percent,
                                                 .duplication = 5_percent,
                                                 .long_delay = 1_percent,
                                                 .max_delay = 3s},
                                     .max_events = 1'000'000};
  std::size_t finished = 0;
  simulate({.options = unreliable, .faults = schedule, .runs = 4}, [&](World& world) {
    Cluster cluster(world, {.clients = 5});
    const Twins faulty_nodes(cluster);
    cluster.send_conflicting_requests(cluster.clients().back());
    keep_equivocating(world, faulty_nodes, 12s);
    for (const NodeId client : first_of(cluster.clients(), 4)) cluster.keep_paying(client, 12s);
    world.run_for(16s).heal();
    for (int i = 0; i < 5; ++i) cluster.expect_progress();  // no rule promises earlier ones
    cluster.expect_agreement();
    finished += cluster.finished();
  });
  EXPECT_GT(finished, 100U) << "too few payments for this test to prove much";
}

}  // namespace
}  // namespace octet::pbft::grader
