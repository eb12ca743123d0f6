#include <algorithm>
#include <cstddef>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/cut.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"
#include "graders/stage7-crdt-bft/pbft/pbft_twins.h"

/// Tests of view changes under failed primaries and message loss.
namespace octet::pbft::grader {
namespace {

GRADED_TEST(Pbft, PrimariesFail, 3,
            "clients get their results even if f primaries crash one after another" +
                cite("7f.7")) {
  Scenarios scenarios;
  for (const std::size_t size : {4U, 7U}) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, {.replicas = size});
      for (std::size_t i = 0; i < cluster.max_faulty(); ++i) {
        for (int round = 0; round < 5; ++round) cluster.expect_progress();
        cluster.pay(cluster.clients()[0]);

        world.run_for(7ms);
        world.crash(cluster.primary());
        for (const NodeId client : without_first(cluster.clients(), 1)) {
          world.run_for(170ms);  // staggers the retries across the 500 ms timeout
          cluster.pay(client);
        }
        cluster.expect_results();
      }

      for (int i = 0; i < 10; ++i) cluster.expect_progress();
      cluster.expect_agreement();
    });
  }
  simulate_each(limited, scenarios);
}

GRADED_TEST(Pbft, OneReplicaIsAViewAhead, 1,
            "a view change completes even if one replica has already moved on to a later view" +
                cite("7f.7")) {
  Scenarios scenarios;
  for (std::size_t ahead = 1; ahead < 4; ++ahead) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, {});
      // No other replica sees 2f + 1 view changes, so this one alone advances another view.
      world.crash(cluster[0]);
      world.drop(sent_by(cluster[ahead]));
      cluster.pay_all();
      world.run_for(10s);
      world.heal();
      cluster.expect_agreement();
    });
  }
  simulate_each(limited, scenarios);
}

/// Two replicas receive a duplicate of the second view's NEW-VIEW after leaving that view.
GRADED_TEST(Pbft, AStaleNewViewIsIgnored, 1,
            "a replica never returns to a view that it has left" + cite("7f.5")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, {});
    cluster.watch_view_changes(/*checks_timers=*/false);

    world.isolate(cluster[0]);
    world.duplicate(every_message, 5s);
    cluster.expect_progress();

    world.isolate(cluster[3]);
    cluster.pay_all();
    world.run_for(6s);
    world.heal();
    cluster.expect_agreement();
  });
}

GRADED_TEST(Pbft, GapsAreFilled, 2,
            "a request is executed even if an earlier proposal was lost along with its primary" +
                cite("7f.5")) {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.replicas = size});
      const NodeId lost = cluster.clients()[0];
      cluster.expect_progress();

      // The first request's proposal reaches no one.
      const NodeId primary = cluster.primary();
      for (const NodeId id : cluster.replicas()) world.cut_one_way(primary, id);
      cluster.pay(lost);
      world.run_for(30ms);
      world.heal();

      // The second gets the next sequence number. Crashing the first client rules out a retry.
      cluster.pay(cluster.clients()[1]);
      world.run_for(45ms);
      world.crash(primary);
      cluster.crash_client(lost);

      cluster.expect_results();
      cluster.expect_agreement();
    });
  }
}

GRADED_TEST(
    Pbft, ASlowNetwork, 2,
    "replicas increase their timeout with each view until it is long enough for the network" +
        cite("7f.7")) {
  const sim::WorldOptions slow{.network = {.min_latency = 600ms, .max_latency = 700ms},
                               .max_events = 500'000};
  simulate({.options = slow, .runs = 2}, [](World& world) {
    Cluster cluster(world, {.clients = 1});
    for (int i = 0; i < 3; ++i) cluster.expect_progress();
  });
}

/// One request executes during a view change, followed by a long idle period.
GRADED_TEST(Pbft, IdleReplicasKeepTheirTimeout, 1,
            "timeouts do not grow while no request is pending, so failover is still quick after an "
            "idle period" +
                cite("7f.7")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, {.clients = 1});

    // Votes that take this long provoke a view change.
    world.delay(every_message, 300ms);
    cluster.expect_progress();

    world.heal();
    world.run_for(75s);

    world.crash(cluster.primary());
    cluster.expect_progress();
  });
}

GRADED_TEST(Pbft, ALongPartition, 2,
            "clients get their results soon after a long partition without a quorum has healed" +
                cite("7f.7")) {
  Scenarios scenarios;
  for (const std::size_t size : {4U, 7U}) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, {.replicas = size, .clients = 4});
      cluster.expect_progress();

      const std::vector<NodeId> half = first_of(cluster.replicas(), (size + 1) / 2);
      grading::cut(world, half, cluster.without(half));
      cluster.pay_all();
      world.run_for(size == 4 ? 200s : 70s);

      world.crash(cluster.primary());
      world.heal();
      cluster.expect_agreement();
    });
  }
  simulate_each(limited, scenarios);
}

/// Partitions f replicas together with a client for `time`, then crashes f others.
void change_view_alone(World& world, Cluster& cluster, Duration time) {
  const std::size_t max_faulty = cluster.max_faulty();
  const NodeId client = cluster.clients()[0];
  const std::vector<NodeId> minority = without_first(cluster.replicas(), 2 * max_faulty + 1);
  world.cut_off(joined(minority, {client}));
  cluster.pay(client);
  world.run_for(time);

  world.heal();
  for (const NodeId id : first_of(cluster.replicas(), max_faulty)) world.crash(id);
}

GRADED_TEST(Pbft, AMinorityWaitsForTheOthers, 1,
            "f isolated replicas do not run ahead through the views, so they can rejoin when they "
            "are needed" +
                cite("7f.7")) {
  Scenarios scenarios;
  for (const std::size_t size : {4U, 7U}) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, {.replicas = size});
      interrupt_primary(world, cluster, 1500ms);  // leaves old view changes in memory
      cluster.expect_agreement();
      change_view_alone(world, cluster, size == 4 ? 100s : 70s);
      cluster.expect_agreement();
    });
  }
  simulate_each(limited, scenarios);
}

/// Isolates `lagging` for eight views that each execute a request, then crashes the primary.
void miss_views(World& world, Cluster& cluster, NodeId lagging) {
  const auto primary = [&] {
    return world.view<ReplicaView>(cluster.without({lagging})[0]).primary;
  };

  for (int i = 0; i < 8; ++i) {
    const NodeId old = primary();
    const std::vector<NodeId> others = cluster.without({lagging, old});
    const auto has_left = [&](NodeId id) { return world.view<ReplicaView>(id).primary != old; };

    world.isolate(lagging);
    world.isolate(old);
    cluster.pay(cluster.clients()[0]);
    world.run_until([&] { return std::ranges::all_of(others, has_left); },
                    cluster.liveness_timeout());

    world.heal();
    world.isolate(lagging);
    cluster.expect_results();
  }

  world.crash(primary());
  world.heal();
}

GRADED_TEST(Pbft, AReplicaMissesManyViews, 1,
            "a replica that has missed many views promptly joins the others in the next one" +
                cite("7f.7")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {});
    miss_views(world, cluster, cluster[3]);
    cluster.expect_agreement();
  });
}

/// The new view fills a gap, and one replica learns of that view only from its primary.
GRADED_TEST(Pbft, ANewViewArrivesFirst, 1,
            "a replica that has missed a view change does not treat the new view's proposals as "
            "those of the old one" +
                cite("7f.2")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, {});
    cluster.watch_votes(/*checks_watermarks=*/false);

    // 1. Lose the first proposal, creating the gap.
    world.drop(sent_by(cluster[0]));
    cluster.pay(cluster.clients()[0]);

    // 2. Order a second request without cluster[3], then silence the primary past the timeout.
    world.run_for(30ms);
    world.heal();
    world.isolate(cluster[3]);
    cluster.pay(cluster.clients()[1]);
    world.run_for(45ms);
    world.drop(sent_by(cluster[0]));
    world.run_for(3 * Config().request_timeout / 2);

    // 3. Let cluster[3] hear from the new primary alone.
    world.heal();
    world.isolate(cluster[3]);
    world.heal_one_way(cluster[1], cluster[3]);
    world.run_for(2s);
    world.heal();
    cluster.expect_agreement();
  });
}

}  // namespace
}  // namespace octet::pbft::grader
