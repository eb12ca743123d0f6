#include <gtest/gtest.h>

#include "runtime/examples/ping.h"
#include "runtime/sim/world.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::sim {
namespace {

using namespace std::chrono_literals;
using namespace examples::ping;

std::unique_ptr<AnyNode> pinger() {
  return make_node(Pinger());
}

Protocol::Input ask(NodeId whom) {
  return Ask{whom};
}

/// Adds nodes 1 to `count`. A Pinger retries after 100 to 200 ms, so a shorter run has no retries.
void add_pingers(World& world, std::uint32_t count) {
  for (std::uint32_t id = 1; id <= count; ++id) world.add(id, pinger);
}

std::uint64_t answered(const World& world, NodeId id) {
  return world.view<Pinger::View>(id).answered;
}

/// The times of the trace's events of one kind on one node.
std::vector<Duration> times(const World& world, trace::Event::Kind kind, NodeId node) {
  std::vector<Duration> times;
  for (const trace::Event& event : world.trace()) {
    if (event.kind == kind && event.node == node) times.push_back(event.at);
  }
  return times;
}

TEST(Simulator, AMessageTakesTheNetworksTime) {
  World world(1, {.network = {.min_latency = 3ms, .max_latency = 5ms}, .trace = true});
  add_pingers(world, 2);

  world.input(1, ask(2));
  world.run_for(1s);
  EXPECT_EQ(world.outputs<Protocol::Output>(1).size(), 1U);
  EXPECT_EQ(answered(world, 1), 1U);
  EXPECT_EQ(world.delivered(), 2U);

  const auto arrived = times(world, trace::Event::Kind::deliver, 2);
  ASSERT_EQ(arrived.size(), 1U);
  EXPECT_GE(arrived[0], 3ms);
  EXPECT_LE(arrived[0], 5ms);
  EXPECT_EQ(world.now(), 1s);
}

TEST(Simulator, ListenersReceiveOutputsThatItDoesNotKeep) {
  World world(1, {.keep_outputs = false});
  add_pingers(world, 2);
  int received = 0;
  world.listen<Protocol::Output>(1, [&](const Protocol::Output&) { ++received; });

  world.input(1, ask(2));
  world.run_for(1s);
  EXPECT_EQ(received, 1);
  EXPECT_TRUE(world.outputs<Protocol::Output>(1).empty());
}

TEST(Simulator, ListenersRunBeforeOtherEvents) {
  World world(1, {.network = {.min_latency = 5ms, .max_latency = 5ms}});
  add_pingers(world, 2);
  std::vector<std::string> happened;
  world.listen<Protocol::Output>(1, [&](const auto&) { happened.emplace_back("it hears"); });
  world.input(1, ask(2));
  world.run_for(6ms);  // the reply will arrive at 10 ms

  world.at(10ms, [&] {
    EXPECT_EQ(answered(world, 1), 1U);
    happened.emplace_back("something else");
  });
  world.run_for(1s);
  EXPECT_EQ(happened, (std::vector<std::string>{"it hears", "something else"}));
}

TEST(Simulator, ASecondCopyMayComeMuchLater) {
  World world(1, {.trace = true});
  add_pingers(world, 2);
  world.duplicate([](const Envelope& message) { return message.to == NodeId(2); }, /*later=*/30s);
  world.input(1, ask(2));
  world.run_for(60s);

  const auto arrived = times(world, trace::Event::Kind::deliver, 2);
  ASSERT_EQ(arrived.size(), 2U);
  EXPECT_LE(arrived[0], 10ms);
  EXPECT_GT(arrived[1], 30s);
  EXPECT_LE(arrived[1], 30s + 10ms);
}

TEST(Simulator, DuplicatesArriveTwice) {
  World world(7, {.network = {.duplication = 100_percent}});
  add_pingers(world, 2);
  world.input(1, ask(2));
  world.run_for(90ms);
  EXPECT_EQ(world.delivered(), 2U + 4U) << "two pings, and each has two pongs";
  EXPECT_EQ(world.outputs<Protocol::Output>(1).size(), 1U);
}

TEST(Simulator, ALateMessageOutlivesATimer) {
  World world(7, {.network = {.long_delay = 100_percent, .max_delay = 1h}, .trace = true});
  add_pingers(world, 2);
  world.input(1, ask(2));
  world.run_for(2h);
  EXPECT_EQ(answered(world, 1), 1U);
  EXPECT_GT(times(world, trace::Event::Kind::fire, 1).size(), 10U);
}

TEST(Simulator, CutsAreOneWay) {
  World world(1);
  add_pingers(world, 3);

  world.cut_one_way(2, 1);
  world.input(1, ask(2));
  world.input(1, ask(3));
  world.run_for(10s);
  EXPECT_EQ(answered(world, 1), 1U) << "only node 3's pong should arrive";

  world.heal();
  world.run_for(1s);
  EXPECT_EQ(answered(world, 1), 2U);
}

TEST(Simulator, ACutDropsMessagesInFlight) {
  World world(1);
  add_pingers(world, 2);

  world.input(1, ask(2));
  world.cut_one_way(1, 2);
  world.run_for(50ms);
  world.heal();
  world.run_for(30ms);
  EXPECT_EQ(world.delivered(), 0U);
}

TEST(Simulator, PartitionsAndBridges) {
  World world(1);
  add_pingers(world, 5);

  world.partition({{1, 2}, {3, 4, 5}});
  world.input(1, ask(2));
  world.input(1, ask(3));
  world.input(3, ask(5));
  world.run_for(5s);
  EXPECT_EQ(answered(world, 1), 1U);
  EXPECT_EQ(answered(world, 3), 1U);

  world.heal();
  world.bridge(/*over=*/3, {1, 2}, {4, 5});
  world.run_for(5s);
  EXPECT_EQ(answered(world, 1), 2U) << "node 1 should reach the bridge, node 3";

  world.input(1, ask(4));
  world.run_for(5s);
  EXPECT_EQ(answered(world, 1), 2U) << "node 1 should not reach node 4 across the bridge";

  world.heal();
  world.isolate(4);
  world.input(1, ask(5));
  world.run_for(5s);
  EXPECT_EQ(answered(world, 1), 3U);
}

TEST(Simulator, RulesAffectMatchingMessages) {
  World world(1);
  add_pingers(world, 2);
  const auto is_pong = [](const Envelope& message) {
    Protocol::Message content;
    decode(message.bytes, content);
    return std::holds_alternative<Pong>(content);
  };

  world.drop(is_pong);
  world.input(1, ask(2));
  world.run_for(10s);
  EXPECT_EQ(answered(world, 1), 0U);

  world.heal();
  world.delay(is_pong, 10s);
  world.run_for(9s);
  EXPECT_EQ(answered(world, 1), 0U);

  world.run_for(2s);
  EXPECT_EQ(answered(world, 1), 1U);

  world.heal();
  world.duplicate(is_pong);
  world.run_for(20s);
  const std::uint64_t before = world.delivered();
  world.input(1, ask(2));
  world.run_for(90ms);
  EXPECT_EQ(world.delivered() - before, 3U) << "one ping and two copies of its pong";
}

TEST(Simulator, APropertyEndsTheRunAtItsEvent) {
  World world(1);
  add_pingers(world, 2);
  world.always("nobody answers",
               [&]() -> std::string { return answered(world, 1) == 0 ? "" : "an answer came"; });

  world.input(1, ask(2));
  world.run_for(1s);
  EXPECT_EQ(world.failure(), "an answer came");
  EXPECT_EQ(world.property(), "nobody answers");
  EXPECT_LT(world.now(), 20ms);

  const Duration end = world.now();
  world.input(1, ask(2));
  world.run_for(1s);
  EXPECT_EQ(world.now(), end);
  EXPECT_EQ(world.view<Pinger::View>(1).asked, 1U) << "nothing happens after a violation";
}

TEST(Simulator, UnrelatedTrafficDoesNotChangeTiming) {
  // Traffic between nodes 3 and 4 must not change the timing of events at nodes 1 and 2.
  const auto times_of_two = [](bool others_talk) {
    World world(5, {.network = {.loss = 30_percent, .duplication = 30_percent}, .trace = true});
    add_pingers(world, 4);
    if (others_talk) {
      for (int i = 0; i < 20; ++i) world.input(3, ask(4));
    }
    for (int i = 0; i < 5; ++i) world.input(1, ask(2));
    world.run_for(3s);
    auto all = times(world, trace::Event::Kind::deliver, 2);
    const auto timers = times(world, trace::Event::Kind::fire, 1);
    all.insert(all.end(), timers.begin(), timers.end());
    return all;
  };

  EXPECT_GT(times_of_two(/*others_talk=*/false).size(), 7U);
  EXPECT_EQ(times_of_two(/*others_talk=*/false), times_of_two(/*others_talk=*/true));
}

TEST(Simulator, WhatHasArrivedAtAPausedNodeIsNotCutOff) {
  World world(1);
  add_pingers(world, 2);

  world.pause(2);
  world.input(1, ask(2));
  world.run_for(50ms);
  world.cut_one_way(1, 2);
  EXPECT_EQ(world.delivered(), 0U);

  world.resume(2);
  world.run_for(20ms);
  EXPECT_EQ(answered(world, 1), 1U);
}

TEST(Simulator, ChecksInvariantsAfterEachDeferredEvent) {
  World world(1);
  add_pingers(world, 2);

  world.pause(2);
  world.input(1, ask(2));
  world.input(1, ask(2));
  world.run_for(50ms);
  world.always("nobody gets a first message",
               [&] { return world.delivered() == 1 ? "somebody gets one" : ""; });

  world.resume(2);
  EXPECT_EQ(world.failure(), "somebody gets one");
  EXPECT_EQ(world.delivered(), 1U) << "the violation should stop further deliveries";
}

/// Formats each loss in the trace as "1 to 2, message 3: REASON".
std::vector<std::string> losses(const World& world) {
  std::vector<std::string> all;
  for (const trace::Event& event : world.trace()) {
    if (event.kind != trace::Event::Kind::lose) continue;
    all.push_back(std::to_string(event.node.value) + " to " + std::to_string(event.peer.value) +
                  ", message " + std::to_string(event.id) + ": " + event.text);
  }
  return all;
}

TEST(Simulator, WhatAPausedNodeHoldsIsLostInItsCrash) {
  World world(1, {.trace = true});
  add_pingers(world, 3);

  world.pause(3);
  world.input(1, ask(3));
  world.run_for(50ms);
  world.input(2, ask(3));
  world.run_for(50ms);
  EXPECT_TRUE(losses(world).empty());

  world.crash(3);
  EXPECT_EQ(losses(world), (std::vector<std::string>{
                               "1 to 3, message 1: the receiver crashed before it took it",
                               "2 to 3, message 2: the receiver crashed before it took it"}));

  world.restart(3);
  world.run_for(1s);
  EXPECT_EQ(answered(world, 1), 1U) << "node 1's retry should succeed after the restart";
}

TEST(Simulator, ANodeThatCrashesWhenItResumesLosesTheRest) {
  World world(1, {.trace = true});
  add_pingers(world, 3);

  world.pause(3);
  world.input(1, ask(3));
  world.run_for(50ms);
  world.input(2, ask(3));
  world.run_for(50ms);
  world.crash_after_effects(3, /*effects=*/0);
  world.resume(3);
  EXPECT_FALSE(world.is_up(3));
  EXPECT_EQ(
      losses(world),
      (std::vector<std::string>{"2 to 3, message 2: the receiver crashed before it took it"}));
}

TEST(Simulator, FaultsAreReportedWhenTheyHappened) {
  World world(1);
  add_pingers(world, 2);
  const Plan plan = {{.what = faults::Pause{1}, .at = 1s, .until = 2s},
                     {.what = faults::Crash{2}, .at = 5s}};

  world.apply(plan);
  world.run_for(3s);
  EXPECT_EQ(world.faults(), Plan{plan[0]});

  world.run_for(3s);
  EXPECT_EQ(world.faults(), plan);
  EXPECT_FALSE(world.is_up(2));
}

TEST(Probability, IsExactInMillionths) {
  EXPECT_EQ((5_percent).per_million(), 50'000U);
  EXPECT_EQ((0.57_percent).per_million(), 5'700U);
  EXPECT_THROW(101_percent, std::out_of_range);
}

}  // namespace
}  // namespace octet::sim
