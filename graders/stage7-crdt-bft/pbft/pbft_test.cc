// Part 7f: Byzantine state machine replication. Start with this file, where all nodes are correct,
// before moving on to failing primaries (pbft_view_change_*.cc), equivocation (pbft_twins_test.cc)
// and forgery (pbft_with_nemesis_test.cc). Results are checked by pbft_history.h.

#include <gtest/gtest.h>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/cut.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"

namespace octet::pbft::grader {
namespace {

GRADED_TEST(Pbft, Agreement, 3,
            "all replicas execute the same requests in the same order" + cite("7f.1")) {
  for (const std::size_t size : {1U, 4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.replicas = size});
      cluster.pay(cluster.clients()[0]);
      cluster.expect_results();
      for (int i = 0; i < 5; ++i) cluster.expect_agreement();
    });
  }
}

GRADED_TEST(Pbft, ConcurrentRequests, 2,
            "a replica executes requests in sequence order, even if they commit out of order" +
                cite("7f.1")) {
  const sim::WorldOptions varying_latency{.network = {.max_latency = 60ms}, .max_events = 500'000};
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = varying_latency}, [=](World& world) {
      Cluster cluster(world, {.replicas = size, .clients = 12});
      for (const NodeId client : cluster.clients()) cluster.keep_paying(client, 800ms);
      world.run_for(800ms);
      cluster.expect_agreement();
    });
  }
}

GRADED_TEST(Pbft, BatchesAreBounded, 1,
            "a batch holds at most `max_batch` requests, even when requests pile up" +
                cite("7f.6")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {.clients = 30, .common = {.checkpoint_interval = 3, .max_batch = 2}});
    cluster.watch_batches();
    cluster.expect_agreement();
  });
}

GRADED_TEST(Pbft, DuplicateRequests, 2,
            "a request is executed only once, even if it arrives several times" + cite("7f.4")) {
  for (const Duration later : {Duration(5ms), Duration(300ms), Duration(3s)}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {});
      world.duplicate(every_message, later);
      for (int i = 0; i < 3; ++i) cluster.expect_progress();

      cluster.drop_replies();  // forces the clients to retry
      cluster.pay_all();
      world.run_for(2s);
      world.heal();

      for (int i = 0; i < 3; ++i) cluster.expect_progress();
      world.run_for(4s);
      cluster.expect_agreement();
    });
  }
}

GRADED_TEST(Pbft, EveryResultIsRepeated, 1,
            "replicas repeat a lost reply whatever its result, even for a rejected payment" +
                cite("7f.4")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {});
    cluster.drop_replies();
    cluster.pay(cluster.clients()[0], {.from = "empty", .to = "refused", .amount = 1});
    cluster.pay(cluster.clients()[1], {.from = "", .to = "empty", .amount = 0});
    cluster.pay(cluster.clients()[2], {.from = "", .to = "rich", .amount = std::uint64_t{1} << 63});

    world.run_for(2s);
    world.heal();
    cluster.expect_agreement();
  });
}

GRADED_TEST(Pbft, DuplicatesFromManyClients, 1,
            "a duplicate is recognized even after hundreds of other clients have sent requests" +
                cite("7f.4")) {
  grading::simulate_untraced(limited, [](World& world) {
    Cluster cluster(world, {.clients = 300});
    world.duplicate(every_message, 20s);
    for (const NodeId client : cluster.clients()) {
      cluster.pay(client);
      cluster.expect_result(client);
    }
    world.run_for(21s);
  });
}

GRADED_TEST(Pbft, LostCheckpoints, 1,
            "replicas keep making progress even if their checkpoint messages are lost" +
                cite("7f.6")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, {.clients = 1});
    for (std::uint64_t i = 0; i < 45; ++i) {  // drop what replicas send right after executing
      cluster.pay_all();
      world.run_until([&] { return cluster.executed() > i; }, cluster.liveness_timeout());
      world.run_for(1ms);

      for (const NodeId id : cluster.replicas()) grading::cut(world, {id}, cluster.without({id}));
      world.run_for(10ms);

      world.heal();
      cluster.expect_results();
    }
  });
}

GRADED_TEST(Pbft, GarbageCollection, 2,
            "a replica discards old messages and states, so that its memory stays bounded" +
                cite("7f.6")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, {});
    const NodeId replica = cluster[1];
    // An account with a long name inflates every snapshot.
    cluster.pay(cluster.clients()[0], {.from = "", .to = std::string(1000, 'a'), .amount = 1});

    const auto largest_state = [&](int rounds) {
      std::size_t largest = 0;
      for (int i = 0; i < rounds; ++i) {
        cluster.expect_progress();
        largest = std::max(largest, world.node(replica).state().size());
      }
      return largest;
    };

    const std::size_t before = largest_state(/*rounds=*/60);
    const std::size_t after = largest_state(/*rounds=*/120);

    // A state that kept everything would triple. One that is bounded varies with the distance to
    // the last checkpoint, for which we allow half as much again.
    constexpr std::size_t empty_state_bytes = 100;
    const std::size_t max_bytes = before + before / 2;
    EXPECT_GT(before, empty_state_bytes)
        << "serialize() of the replica must list its members" << cite("7f.6");
    EXPECT_LT(after, max_bytes) << "serialize() of replica " << mention(replica) << " writes "
                                << before
                                << " bytes at most during the first 180 requests, and up to "
                                << after << " during the next 360" << cite("7f.6");
  });
}

/// Isolates `replica` for so long that its peers garbage-collect the messages it missed.
void make_replica_lag(World& world, Cluster& cluster, NodeId replica) {
  world.isolate(replica);
  for (int i = 0; i < 15; ++i) cluster.expect_progress();
}

/// Leaves `replica` with a pending request that its peers have executed and whose client has
/// crashed.
void hide_a_result(World& world, Cluster& cluster, NodeId replica, NodeId client) {
  world.isolate(replica);
  world.isolate(client);
  world.heal_one_way(client, replica);
  cluster.pay(client);
  world.run_for(600ms);  // after 500 ms, the client retries at all replicas

  for (const NodeId id : cluster.without({replica})) {
    world.heal_one_way(id, client);
    world.heal_one_way(client, id);
  }
  cluster.expect_result(client);
  cluster.crash_client(client);
}

GRADED_TEST(
    Pbft, AReplicaCatchesUp, 2,
    "a replica that was isolated catches up, and can then replace a crashed one in the quorum" +
        cite("7f.6")) {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.replicas = size});
      const NodeId lagging = cluster[1];  // likely to be the next primary

      // 1. The replica catches up while the others can do without it.
      make_replica_lag(world, cluster, lagging);
      world.heal();
      cluster.expect_agreement();

      // 2. It falls behind again, and then f crashes make it part of every quorum.
      hide_a_result(world, cluster, lagging, cluster.clients().back());
      make_replica_lag(world, cluster, lagging);
      world.crash(cluster[0]);
      if (size == 7) world.crash(cluster[6]);
      world.heal();

      for (int i = 0; i < 15; ++i) cluster.expect_progress();
      cluster.expect_agreement();
    });
  }
}

GRADED_TEST(Pbft, CatchingUpWhileIdle, 1,
            "a replica catches up even if no later request reveals that it is behind" +
                cite("7f.6")) {
  for (const int missed : {1, 10, 25}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, {.clients = 1});
      world.isolate(cluster[3]);
      for (int i = 0; i < missed; ++i) cluster.expect_progress();
      world.run_for(3s);
      world.heal();
      cluster.expect_same_state();
    });
  }
}

GRADED_TEST(
    Pbft, CatchingUpAfterBatches, 1,
    "a replica accepts a newer state even if it has executed more requests than sequence numbers" +
        cite("7f.6")) {
  for (const std::uint64_t interval : {3U, 17U}) {  // 20 clients ensure that batches form
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world,
                      {.clients = 20, .common = {.checkpoint_interval = interval, .max_batch = 7}});
      for (int i = 0; i < 3; ++i) cluster.expect_progress();

      world.isolate(cluster[3]);
      for (std::uint64_t i = 0; i < 3 * interval; ++i) {
        cluster.pay(cluster.clients()[0]);
        cluster.expect_results();
      }

      world.heal();
      cluster.expect_same_state();
    });
  }
}

}  // namespace
}  // namespace octet::pbft::grader
