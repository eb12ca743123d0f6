#include <algorithm>
#include <functional>

#include "graders/dsl/graded_test.h"
#include "graders/dsl/world/cut.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"
#include "graders/stage7-crdt-bft/pbft/pbft_liars.h"

/// Primaries fail, and messages are lost.
namespace octet::pbft::trial {
namespace {

GRADED_TEST(Pbft, PrimariesFail, 1,
            "clients get their results although f primaries crash, one after the other (7f.7)") {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.replicas = size});
      for (std::size_t i = 0; i < cluster.max_faulty(); ++i) {
        for (int round = 0; round < 5; ++round) cluster.expect_progress();
        cluster.pay(cluster.clients()[0]);
        world.run_for(7ms).crash(cluster.primary());
        for (const NodeId client : without_first(cluster.clients(), 1)) {
          world.run_for(170ms);  // so some client repeats its request all the time
          cluster.pay(client);
        }
        cluster.expect_results();
      }
      for (int i = 0; i < 10; ++i) cluster.expect_progress();
      cluster.expect_agreement();
    });
  }
  for (std::size_t ahead = 1; ahead < 4; ++ahead) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {});
      // Only this replica hears that 2f + 1 have left, so it alone goes on to the next view.
      world.crash(cluster[0]).drop(sent_by(cluster[ahead]));
      cluster.pay_all();
      world.run_for(10s).heal();
      cluster.expect_agreement();
    });
  }
}

/// For a moment, only this replica receives anything. Then it is isolated.
void let_only_hear(World& world, NodeId one) {
  for (const NodeId from : world.ids()) {
    for (const NodeId to : world.ids()) {
      if (to != one) world.cut_one_way(from, to);
    }
  }
  world.run_for(50ms).heal().isolate(one);
}

using Beginning = std::function<void(World&, Cluster&)>;

/// Runs from this beginning until a little `earlier` than the next execution of a request. A
/// rehearsal with the same options shows when that happens.
void approach_decision(World& world, const sim::WorldOptions& options, Cluster& cluster,
                       Duration earlier, const Beginning& begin) {
  World rehearsal(world.seed(), options);
  Cluster same(rehearsal,
               {.replicas = cluster.replicas().size(), .clients = cluster.clients().size()});
  begin(rehearsal, same);
  const std::uint64_t before = same.executed();
  rehearsal.run_until([&] { return same.executed() > before; }, same.patience());
  begin(world, cluster);
  world.run_for(std::max(Duration(), rehearsal.now() - world.now() - earlier));
}

/// One replica executes a request, of which `deaf` has not even heard. The others leave the view
/// before they can repeat their votes. So only their proofs say what is decided.
void leave_after_decision(World& world, Cluster& cluster, NodeId one, NodeId deaf) {
  const NodeId client = cluster.clients()[0];
  approach_decision(world, even, cluster, 5ms, [=](World& any, Cluster& its) {
    any.isolate(deaf);
    its.pay(client);
  });
  let_only_hear(world, one);
  cluster.give_up(client);
  for (const NodeId id : cluster.replicas()) grading::cut(world, {id}, cluster.without({id}));
  cluster.pay_all();
  world.run_for(3s).heal().isolate(one);
  cluster.expect_results();
  world.heal();
}

/// Lets one replica execute a request of which nobody else knows that it is decided. Then the
/// others go on without this replica. With f = 2 they also lose their primary. Otherwise they could
/// repeat their votes, and need no other view.
void let_one_decide(const Cluster::Setup& setup, Duration earlier, const Beginning& begin) {
  simulate({.options = limited}, [=](World& world) {
    Cluster cluster(world, setup);
    approach_decision(world, limited, cluster, earlier, begin);
    let_only_hear(world, cluster[2]);
    const NodeId primary = world.view<ReplicaView>(cluster[3]).primary;
    if (cluster.max_faulty() > 1) world.isolate(primary);
    cluster.expect_progress();
    world.heal();
    cluster.expect_agreement();
  });
}

/// Four replicas hear what the primary proposes, but only `one` of them hears what they answer.
/// Then it and the primary are isolated.
void propose_to_some(World& world, Cluster& cluster, NodeId one) {
  cluster.expect_progress();
  const NodeId primary = cluster.primary();
  const std::vector<NodeId> deaf = {cluster[3], cluster[4]};
  for (const NodeId from : cluster.replicas()) {
    for (const NodeId to : cluster.replicas()) {
      const bool is_deaf = std::ranges::count(deaf, to) > 0;
      if (to != one && (from != primary || is_deaf)) world.cut_one_way(from, to);
    }
  }
  cluster.pay_all(first_of(cluster.clients(), 4));
  world.run_for(60ms).heal().isolate(one).isolate(primary);
  cluster.pay_all(without_first(cluster.clients(), 4));
}

GRADED_TEST(Pbft, DecisionsSurvive, 1,
            "if one replica has executed a request, all later views order it at the same place "
            "(7f.5)") {
  for (std::size_t deaf = 0; deaf < 4; ++deaf) {  // any replica may be the next primary
    simulate({.options = even}, [=](World& world) {
      Cluster cluster(world, {});
      leave_after_decision(world, cluster, cluster[(deaf + 1) % 4], cluster[deaf]);
      cluster.expect_agreement();
    });
  }
  for (const std::size_t size : {4U, 7U}) {
    for (const Duration earlier : {1ms, 3ms, 5ms}) {
      let_one_decide({.replicas = size, .clients = 8}, earlier, [](World&, Cluster& cluster) {
        cluster.expect_progress();
        cluster.pay_all();
      });
    }
  }
}

/// A replica returns that remembers other proposals from an earlier view.
GRADED_TEST(
    Pbft, TheLatestProofCounts, 1,
    "a request keeps its place, even if an earlier view has prepared another one there (7f.5)") {
  for (const std::size_t place : {5U, 6U}) {
    for (const Duration earlier : {1ms, 2ms, 3ms, 4ms, 5ms, 6ms}) {
      let_one_decide({.replicas = 7, .clients = 8}, earlier, [=](World& world, Cluster& cluster) {
        propose_to_some(world, cluster, cluster[place]);
      });
    }
  }
}

GRADED_TEST(Pbft, GapsAreFilled, 1,
            "a request is executed although an earlier proposal was lost with its primary (7f.5)") {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.replicas = size});
      const NodeId lost = cluster.clients()[0];
      cluster.expect_progress();
      const NodeId primary = cluster.primary();
      for (const NodeId id : cluster.replicas()) world.cut_one_way(primary, id);
      cluster.pay(lost);
      world.run_for(30ms).heal();
      cluster.pay(cluster.clients()[1]);
      world.run_for(45ms).crash(primary);
      cluster.give_up(lost);
      cluster.expect_results();
      cluster.expect_agreement();
    });
  }
}

GRADED_TEST(Pbft, ASlowNetwork, 1,
            "replicas wait longer in each view, until the network is fast enough (7f.7)") {
  const sim::WorldOptions slow{.network = {.min_latency = 600ms, .max_latency = 700ms},
                               .max_events = 500'000};
  simulate({.options = slow, .runs = 2}, [](World& world) {
    Cluster cluster(world, {.clients = 1});
    for (int i = 0; i < 3; ++i) cluster.expect_progress();
  });
}

/// For a long time, f replicas hear only a client. Then f others crash.
void leave_alone(World& world, Cluster& cluster) {
  const std::size_t few = cluster.max_faulty();
  const NodeId client = cluster.clients()[0];
  world.cut_off(joined(without_first(cluster.replicas(), 2 * few + 1), {client}));
  cluster.pay(client);
  world.run_for(100s).heal();
  for (const NodeId id : first_of(cluster.replicas(), few)) world.crash(id);
}

/// One replica misses many views, in each of which the others execute a request. Then their primary
/// crashes.
void miss_views(World& world, Cluster& cluster, NodeId away) {
  const auto primary = [&] { return world.view<ReplicaView>(cluster.without({away})[0]).primary; };
  for (int i = 0; i < 8; ++i) {
    world.isolate(away).isolate(primary());
    cluster.pay(cluster.clients()[0]);
    world.run_for(cluster.patience()).heal().isolate(away);
    cluster.expect_results();
  }
  world.crash(primary()).heal();
}

GRADED_TEST(Pbft, ALongPartition, 1,
            "after a long time without 2f + 1 connected replicas, clients soon get their results "
            "(7f.7)") {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.replicas = size, .clients = 4});
      cluster.expect_progress();
      const std::vector<NodeId> half = first_of(cluster.replicas(), size / 2);
      grading::cut(world, half, cluster.without(half));
      cluster.pay_all();
      world.run_for(200s).crash(cluster.primary()).heal();
      cluster.expect_agreement();
    });
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.replicas = size});
      leave_alone(world, cluster);
      cluster.expect_agreement();
    });
  }
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {});
    miss_views(world, cluster, cluster[3]);
    cluster.expect_agreement();
  });
}

}  // namespace
}  // namespace octet::pbft::trial
