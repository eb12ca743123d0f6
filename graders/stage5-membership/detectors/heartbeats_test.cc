// Part 5a: two failure detectors, which have to detect crashes while tolerating message delays.
// This file tests heartbeats with a fixed timeout, and phi_test.cc tests the adaptive detector.

#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage5-membership/detectors/heartbeats_nodes.h"
#include "runtime/describe.h"
#include "testing/node_lists.h"

namespace octet::membership::grader {
namespace {

using namespace std::chrono_literals;
using grading::simulate;
using sim::World;

const sim::WorldOptions few_events = {.max_events = 200'000};

GRADED_TEST(Heartbeats, CrashedNodesAreSuspected, 1,
            "all peers suspect a node once it has been silent for `timeout`, and no earlier" +
                cite("5a.1")) {
  for (const HeartbeatConfig& config :
       {HeartbeatConfig(), HeartbeatConfig{.heartbeat_interval = 1s, .timeout = 7s},
        HeartbeatConfig{.heartbeat_interval = 20ms, .timeout = 70ms}}) {
    for (const std::size_t size : {2U, 3U, 6U}) {
      simulate({.options = few_events}, [&](World& world) {
        HeartbeatNodes nodes(world, size, config);
        world.run_for(10 * config.heartbeat_interval);
        nodes.expect_suspected({}, "all nodes are up" + cite("5a.2"));

        const NodeId crashed = nodes.ids()[1];
        world.crash(crashed);
        world.run_for(config.timeout - config.heartbeat_interval);
        nodes.expect_suspected({}, "no node has been silent for `timeout`" + cite("5a.1"));

        world.run_for(4 * config.heartbeat_interval + 10ms);  // 10 ms for a heartbeat in flight
        nodes.expect_suspected({crashed}, describe("node {} has crashed", crashed) + cite("5a.1"));
        world.run_for(5 * config.timeout);
        nodes.expect_suspected({crashed}, describe("node {} has crashed", crashed) + cite("5a.1"));
      });
    }
  }
}

GRADED_TEST(
    Heartbeats, ANodeThatNeverStarts, 1,
    "a node suspects a peer that never sends a heartbeat, but only `timeout` after its own start" +
        cite("5a.1")) {
  simulate({.options = few_events}, [](World& world) {
    const HeartbeatConfig config = {};
    HeartbeatNodes nodes(world, /*size=*/3, config, /*absent=*/true);
    const NodeId absent = nodes.ids().back();
    const Violation why = describe("node {} has never sent anything", absent) + cite("5a.1");

    world.run_for(config.timeout - 1ns);
    nodes.expect_suspected({}, "all nodes started less than `timeout` ago" + cite("5a.1"));
    world.run_for(3 * config.heartbeat_interval + 1ns);
    nodes.expect_suspected({absent}, why);

    const NodeId restarted = nodes.ids()[0];
    world.crash(restarted);
    world.restart(restarted);
    world.run_for(config.timeout - 1ns);
    EXPECT_TRUE(world.view<HeartbeatView>(restarted).suspected.empty())
        << "node " << mention(restarted)
        << " must not suspect any node, because it restarted less than `timeout` ago"
        << cite("5a.1");

    world.run_for(3 * config.heartbeat_interval + 1ns);
    nodes.expect_suspected({absent}, why);
  });
}

GRADED_TEST(
    Heartbeats, ALongPartitionHeals, 1,
    "after a long partition, live nodes trust each other again and still suspect a silent one" +
        cite("5a.2", "5a.3")) {
  simulate({.options = few_events}, [](World& world) {
    const HeartbeatConfig config = {};
    HeartbeatNodes nodes(world, /*size=*/3, config, /*absent=*/true);
    const NodeId absent = nodes.ids().back();
    world.run_for(nodes.detection_bound());
    world.isolate(nodes.ids()[0]);
    world.run_for(grading::large_count * config.heartbeat_interval);
    world.heal();
    world.run_for(300ms);
    nodes.expect_suspected({absent},
                           "a long partition between the others has ended" + cite("5a.3", "5a.2"));
  });
}

GRADED_TEST(
    Heartbeats, SlowMessagesAreFine, 1,
    "a live node is not suspected as long as its heartbeats arrive less than `timeout` apart" +
        cite("5a.2")) {
  const sim::WorldOptions jittery = {
      .network = {.min_latency = 1ms, .max_latency = 390ms, .duplication = 10_percent},
      .max_events = 200'000};
  simulate({.options = jittery, .runs = 3}, [](World& world) {
    HeartbeatNodes nodes(world, /*size=*/4);
    const sim::Observation observation = nodes.expect_steady_heartbeats();
    for (int i = 0; i < 600; ++i) {
      world.run_for(100ms);
      nodes.expect_suspected({}, "all heartbeats arrive in time" + cite("5a.2"));
    }

    world.crash(nodes.ids()[2]);
    world.run_for(nodes.detection_bound() + 390ms);
    nodes.expect_suspected({nodes.ids()[2]}, "the latter has crashed" + cite("5a.1"));
  });
}

GRADED_TEST(Heartbeats, AHeartbeatEndsASuspicion, 2,
            "the next heartbeat ends a suspicion, even if the two nodes suspected each other" +
                cite("5a.3")) {
  simulate({.options = few_events}, [](World& world) {
    HeartbeatNodes nodes(world, /*size=*/3);
    const NodeId one = nodes.ids()[0];
    for (int i = 0; i < 3; ++i) {
      world.run_for(1s);
      world.isolate(one);
      world.run_for(nodes.detection_bound());
      EXPECT_EQ(world.view<HeartbeatView>(one).suspected.size(), 2U)
          << "node " << mention(one) << " must suspect both peers, because it is isolated"
          << cite("5a.1");
      world.heal();
      world.run_for(300ms);
      nodes.expect_suspected({}, "the nodes hear each other again" + cite("5a.3"));
    }

    world.crash(one);
    world.run_for(nodes.detection_bound() + 10ms);  // 10 ms for a heartbeat in flight
    nodes.expect_suspected({one}, "the latter has crashed" + cite("5a.1"));

    world.restart(one);
    world.run_for(300ms);
    nodes.expect_suspected({}, "the crashed node has restarted" + cite("5a.3"));
  });
}

GRADED_TEST(Heartbeats, ADelayedLastHeartbeat, 1,
            "a delayed heartbeat from a crashed node restarts the timeout, after which the node is "
            "suspected again" +
                cite("5a.1", "5a.3")) {
  simulate({.options = few_events}, [](World& world) {
    const HeartbeatConfig config = {.timeout = 599'900us};  // not a multiple of the interval
    HeartbeatNodes nodes(world, /*size=*/2, config);
    const NodeId crashed = nodes.ids()[1];
    world.run_for(1s);

    bool is_sent = false;  // whether the final, delayed heartbeat has been sent
    const auto delayed = [&](const sim::Envelope& sent) {
      return sent.from == crashed && !std::exchange(is_sent, true);
    };
    world.delay(delayed, 2s);
    world.run_until([&] { return is_sent; }, 150ms);

    world.crash(crashed);
    world.run_for(1s);
    EXPECT_TRUE(is_sent) << "a live node must send heartbeats" << cite("5a.2");

    const std::uint64_t before = world.delivered();
    world.run_until([&] { return world.delivered() > before; }, 2s);
    world.run_for(config.timeout - 1ns);
    nodes.expect_suspected(
        {}, "its peer's last heartbeat arrived less than `timeout` ago" + cite("5a.1"));

    world.run_for(3 * config.heartbeat_interval + 1ns);
    nodes.expect_suspected(
        {crashed}, "that peer has been silent since its delayed last heartbeat" + cite("5a.1"));
  });
}

GRADED_TEST(
    Heartbeats, RandomFaults, 2,
    "after crashes, partitions and other faults, each node suspects exactly the silent nodes" +
        cite("5a.1", "5a.3")) {
  simulate({.options = few_events, .runs = 30}, [](World& world) {
    Random random(world.seed(), "setup");
    const auto timeout = grading::one_of<Duration>(random, {150ms, 500ms, 7s});
    const Duration interval = timeout / grading::one_of<int>(random, {2, 3, 7});
    HeartbeatNodes nodes(world, grading::one_of<std::size_t>(random, {2, 2, 3, 4, 6}),
                         {.heartbeat_interval = interval, .timeout = timeout});

    grading::Nemesis nemesis{.nodes = nodes.ids(), .timeout = timeout};
    nemesis.is_quorum = grading::at_least(1 + random.below(2));
    nemesis.expect_progress = [&](const std::vector<NodeId>& healthy) {
      const std::vector<NodeId> silent = grading::without(nodes.ids(), healthy);
      world.run_for(2 * nodes.detection_bound());
      nodes.expect_suspected({silent.begin(), silent.end()},
                             "every other node is sending it heartbeats" + cite("5a.1", "5a.3"),
                             silent);
    };
    run_nemesis(world, nemesis);
  });
}

GRADED_TEST(Heartbeats, WallClockJumps, 1,
            "a jump in the wall clock neither causes nor delays a suspicion" + cite("5a.4")) {
  for (const Duration jump : {Duration(1h), Duration(-1h)}) {
    simulate({.options = few_events}, [&](World& world) {
      HeartbeatNodes nodes(world, /*size=*/3);
      world.run_for(1s);
      for (const NodeId id : nodes.ids()) world.jump_clock(id, jump);
      for (int i = 0; i < 100; ++i) {
        world.run_for(10ms);
        nodes.expect_suspected({}, "only the wall clock has changed" + cite("5a.4"));
      }

      const NodeId crashed = nodes.ids()[0];
      world.crash(crashed).run_for(20ms);  // let the last heartbeats arrive
      for (const NodeId id : nodes.ids()) world.jump_clock(id, jump);
      world.run_for(nodes.detection_bound());
      nodes.expect_suspected({crashed},
                             describe("node {} has crashed", crashed) + cite("5a.1", "5a.4"));
    });
  }
}

}  // namespace
}  // namespace octet::membership::grader
