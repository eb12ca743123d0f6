// Part 7g: Byzantine agreement on a chain of blocks. This file covers crashes and network faults,
// while hotstuff_twins_test.cc adds Byzantine nodes. Read the attacks on locking and liveness in
// the other two files last. Every commit is checked by ../byzantine/chain_cluster.h.

#include <algorithm>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/hotstuff/hotstuff_cluster.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::hotstuff::grader {
namespace {

/// Long enough for a test to tell whether progress required a timeout.
constexpr Duration long_timeout = 5s;

GRADED_TEST(HotStuff, Agreement, 3,
            "all replicas commit each command once, in the same order, and only with a quorum" +
                cite("7g.1", "7g.2", "7g.4")) {
  for (const std::size_t size : {1U, 4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, size);
      cluster.submit(cluster[0]);
      cluster.expect_agreement();
      cluster.expect_steady_progress();
      if (size > 1) cluster.expect_no_commit_without_quorum();
    });
  }
}

/// Expects a command to commit while new ones keep arriving faster than the timeout.
void expect_progress_under_load(World& world, Cluster& cluster) {
  const auto& replicas = cluster.replicas();
  const auto is_correct = [&](NodeId id) { return cluster.is_correct(id); };
  const NodeId at = *std::ranges::find_if(replicas, is_correct);
  const std::string first = cluster.submit(at);

  const auto is_committed = [&] { return cluster.has_committed(first); };
  const Duration end = world.now() + cluster.liveness_timeout();
  while (!world.run_until(is_committed, 50ms) && world.failure().empty()) {
    if (world.now() > end) {
      grading::fail(
          describe("expected {} to be committed within {}, although new commands keep arriving",
                   quote(first), codec::duration_text(cluster.liveness_timeout())) +
          cite("7g.4"));
    }
    cluster.submit(at);
  }
}

GRADED_TEST(HotStuff, SilentLeaders, 2,
            "replicas keep committing commands after f of them have crashed" + cite("7g.4")) {
  Scenarios scenarios;
  for (const std::size_t size : {4U, 7U}) {
    for (std::size_t first = 0; first < size; first += 2) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, size);
        for (std::size_t i = 0; i < cluster.max_faulty(); ++i) {
          cluster.expect_progress();
          world.crash(cluster[(first + 3 * i) % size]);
          expect_progress_under_load(world, cluster);
        }

        for (int i = 0; i < 3; ++i) cluster.expect_progress();
      });
    }
  }
  simulate_each(limited, scenarios);
}

GRADED_TEST(HotStuff, AReplicaCatchesUp, 1,
            "a replica fetches the blocks that it has missed, and can then replace a crashed one "
            "in the quorum" +
                cite("7g.4")) {
  run_catch_up_scenarios(part);
}

/// We give the lagging replica fast links to allow for fetching blocks one at a time.
GRADED_TEST(HotStuff, ThousandsOfMissedBlocks, 1,
            "a replica catches up even after missing thousands of views" + cite("7g.4")) {
  grading::simulate_untraced({.network = {.max_latency = 1ms}}, [](World& world) {
    Cluster cluster(world, /*size=*/4);
    const NodeId late = cluster[3];

    // The limit on attempts ends the loop for solutions whose views advance slowly.
    constexpr std::uint64_t missed_views = 3'000;
    constexpr int max_attempts = 500;
    world.crash(late);
    for (int i = 0; i < max_attempts && world.view<View>(cluster[0]).view < missed_views; ++i) {
      cluster.expect_progress();
    }

    world.delay([=](const auto& sent) { return sent.from != late && sent.to != late; }, 30ms);
    cluster.submit(cluster[0]);
    world.restart(late);
    world.run_for(10s);
    cluster.expect_progress();
  });
}

GRADED_TEST(
    HotStuff, ASlowNetwork, 2,
    "replicas wait longer for each new leader until the timeout is long enough for the network" +
        cite("7g.4")) {
  const sim::WorldOptions slow{.network = {.min_latency = 250ms, .max_latency = 300ms},
                               .max_events = 1'000'000};
  simulate({.options = slow, .runs = 2}, [](World& world) {
    Cluster cluster(world, /*size=*/4);
    for (int i = 0; i < 3; ++i) cluster.expect_progress();
  });
}

GRADED_TEST(
    HotStuff, AReplicaMissesManyLeaders, 1,
    "a replica that has missed many failed leaders promptly joins f + 1 others that are ahead" +
        cite("7g.4")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, /*size=*/4, /*view_timeout=*/400ms);
    cluster.submit_to_all();
    const sim::Filter is_normal_case = cluster.types_sent_within(3 * latency);

    // While one replica is isolated, every leader fails and only leader changes get through.
    world.isolate(cluster[3]);
    world.drop(is_normal_case);
    world.run_for(150s);

    // From now on, every quorum includes the replica that is behind.
    world.crash(cluster[0]);
    world.run_for(1s);
    world.heal();
    cluster.expect_progress();
  });
}

GRADED_TEST(HotStuff, ALongPartition, 1,
            "replicas commit again soon after a long partition, because timeouts stop growing at "
            "`max_view_timeout`" +
                cite("7g.4")) {
  for (const std::size_t alone : {1U, 4U}) {  // number of replicas that are up but isolated
    simulate({.options = fixed_latency}, [=](World& world) {
      Cluster cluster(world, /*size=*/4, /*view_timeout=*/400ms);
      for (const NodeId id : cluster.replicas()) world.isolate(id);
      for (std::size_t i = alone; i < 4; ++i) world.crash(cluster[i]);

      cluster.submit_to_all();

      world.run_for(300s);

      world.heal();
      world.crash(cluster[1]);
      world.restart(cluster[2]);
      world.restart(cluster[3]);
      cluster.expect_progress();
    });
  }
}

/// Whether `one` is the leader and 2f + 1 replicas are still in its view, rather than having voted
/// and moved on.
bool leads(const World& world, const Cluster& cluster, NodeId one) {
  const View own = world.view<View>(one);
  const auto waits = [&](NodeId id) { return world.view<View>(id).view == own.view; };
  const auto waiting = std::ranges::count_if(cluster.replicas(), waits);
  return own.leader == one && static_cast<std::size_t>(waiting) > 2 * cluster.max_faulty();
}

/// Silences every other leader until `one` takes over.
void wait_until_it_leads(World& world, Cluster& cluster, NodeId one) {
  const Duration end = world.now() + 20 * long_timeout;
  while (world.now() < end && world.failure().empty() && !leads(world, cluster, one)) {
    const NodeId leader = cluster.leader();
    world.heal();
    for (const NodeId id : cluster.without({leader})) {
      if (leader != one) world.cut_one_way(leader, id);
    }
    world.run_for(latency / 4);
  }
  world.heal();
}

GRADED_TEST(HotStuff, LaggingLeader, 3,
            "a new leader proposes a block that the others can accept, even if it has missed the "
            "block that they have locked" +
                cite("7g.5")) {
  for (const std::size_t lagging : {0U, 1U, 2U, 3U}) {
    simulate({.options = fixed_latency}, [=](World& world) {
      Cluster cluster(world, /*size=*/4, long_timeout);
      cluster.submit_to_all();
      cluster.expect_agreement();

      world.isolate(cluster[lagging]);
      const std::string command = cluster.submit(cluster[(lagging + 1) % 4]);
      world.run_until([&] { return cluster.has_committed(command); }, 20 * long_timeout);

      // Submit a command, since replicas with nothing to commit need not replace a silent leader.
      cluster.submit(cluster[lagging]);
      wait_until_it_leads(world, cluster, cluster[lagging]);

      cluster.submit_to_all();
      const Duration without_a_timeout = long_timeout / 2;  // 7g.5
      cluster.expect_agreement(without_a_timeout, cite("7g.5"));
    });
  }
}

/// Isolates twelve successive leaders, each after it has led for the duration `when`. The aim is to
/// leave each leader with a certificate that no other replica knows.
void interrupt_leaders(World& world, Cluster& cluster, Duration when) {
  NodeId last = cluster.leader();
  world.isolate(last);
  for (int turn = 0; turn < 12; ++turn) {
    cluster.submit_to_all();  // ensures that the leaders' proposals differ
    world.run_until([&] { return cluster.leader() != last; }, cluster.liveness_timeout());
    world.run_for(when);
    last = cluster.leader();
    world.heal();
    world.isolate(last);
  }
  world.run_for(latency);
  world.heal();
}

GRADED_TEST(
    HotStuff, InterruptedLeaders, 3,
    "replicas agree and make progress even if every leader is isolated after its first proposal" +
        cite("7g.1", "7g.4")) {
  Scenarios scenarios;
  for (Duration when = latency / 2; when < 5 * latency; when += latency / 2) {
    for (const std::size_t crashed : {0U, 1U, 2U, 3U}) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, /*size=*/4);
        world.run_for(latency / 4);
        interrupt_leaders(world, cluster, when);

        world.crash(cluster[crashed]);
        cluster.expect_progress();
        world.restart(cluster[crashed]);
        cluster.expect_progress();
      });
    }
  }
  simulate_each(fixed_latency, scenarios);
}

/// With just two replicas up, no later turn can start while the first proposal is delayed.
GRADED_TEST(HotStuff, NoVoteAfterATimeout, 1,
            "a replica no longer votes in a view in which it has timed out" + cite("7g.4")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, /*size=*/4);
    const NodeId leader = cluster.leader();
    const std::vector<NodeId> others = cluster.without({leader});
    const Duration delay = 3 * Config().max_view_timeout;
    cluster.watch_late_votes(others[0], leader);

    // 1. Leave two replicas up, and drop the leader's first proposal.
    world.crash(others[1]);
    world.crash(others[2]);
    world.isolate(leader);
    world.run_for(2 * latency);
    world.heal();

    // 2. Have the leader start over, with messages that arrive long after the voter's timeout.
    world.crash(leader);
    world.delay(sent_by(leader), delay);
    world.restart_with_empty_disk(leader);  // safe, as none of its messages were delivered
    cluster.submit_to_all();

    world.run_for(delay);
    world.heal();
    world.run_for(delay);

    // 3. The cluster must recover once the others are back.
    world.restart(others[1]);
    world.restart(others[2]);
    cluster.expect_progress();
    cluster.expect_no_commit_without_quorum();
  });
}

}  // namespace
}  // namespace octet::hotstuff::grader
