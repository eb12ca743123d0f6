#include "graders/harness/nemesis/nemesis.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "runtime/minimize/minimize.h"
#include "runtime/tests/toy.h"
#include "testing/node_lists.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;

/// Adds three toy nodes, where Do{n} sends a message to node n, which emits an output for it.
Nemesis add_counting_toys(sim::World& world) {
  const toy::Toy::Script script{
      .on_do = [](toy::Toy&, int to,
                  toy::Context& ctx) { ctx.send(static_cast<std::uint32_t>(to), toy::Say{}); },
      .on_say = [](toy::Toy&, int, toy::Context& ctx) { ctx.emit(toy::Emitted{}); }};
  for (const NodeId id : {1, 2, 3}) world.add(id, [=] { return make_node(toy::Toy{script}); });
  const auto send = [&](NodeId at, Random&) { world.input_bytes(at, toy::input_of(2)); };
  return {.nodes = {1, 2, 3}, .timeout = 100ms, .workload = {send}};
}

std::size_t received_by(const sim::World& world, NodeId id) {
  return world.outputs<toy::Protocol::Output>(id).size();
}

TEST(Nemesis, AQuorumIsHealthyWhileTheOthersStayFaulty) {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    sim::World world(seed);
    Nemesis nemesis = add_counting_toys(world);
    std::vector<std::size_t> sizes;
    nemesis.is_quorum = at_least(2);
    nemesis.expect_progress = [&](const Nemesis::Nodes& healthy) {
      sizes.push_back(healthy.size());
      const NodeId to = healthy.back();
      const std::size_t before = received_by(world.run_for(20ms), to);
      for (const NodeId id : world.ids())
        world.input_bytes(id, toy::input_of(static_cast<int>(to.value)));
      EXPECT_EQ(received_by(world.run_for(20ms), to) - before, healthy.size()) << "seed " << seed;
    };

    run_nemesis(world, nemesis);
    EXPECT_EQ(sizes, (std::vector<std::size_t>{2, 2, 3}));
  }
}

bool reaches(sim::World& world, NodeId from, NodeId to) {
  const std::size_t before = received_by(world.run_for(20ms), to);
  world.input_bytes(from, toy::input_of(static_cast<int>(to.value)));
  return received_by(world.run_for(20ms), to) > before;
}

TEST(Nemesis, TheLinksOfAPartlyConnectedOutsiderTakeEveryStateAndKeepIt) {
  std::set<std::vector<bool>> states;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    sim::World world(seed);
    Nemesis nemesis = add_counting_toys(world);
    nemesis.is_quorum = at_least(2);
    nemesis.outsiders = Outsiders::partly_connected;
    nemesis.expect_progress = [&](const Nemesis::Nodes& healthy) {
      for (const NodeId from : healthy) {
        for (const NodeId to : healthy) EXPECT_TRUE(reaches(world, from, to)) << "seed " << seed;
      }

      if (healthy == nemesis.nodes) return;
      const auto links = [&, outsider = without(nemesis.nodes, healthy).front()] {
        return std::vector{
            reaches(world, outsider, healthy[0]), reaches(world, healthy[0], outsider),
            reaches(world, outsider, healthy[1]), reaches(world, healthy[1], outsider)};
      };

      const std::vector<bool> first = links();
      world.run_for(1h);
      EXPECT_EQ(links(), first) << "seed " << seed;
      states.insert(first);
    };
    run_nemesis(world, nemesis);
  }
  EXPECT_EQ(states.size(), 16U);
}

TEST(Nemesis, EachRunHasSomeOfTheAllowedFaults) {
  std::set<std::set<std::size_t>> swarms;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    sim::World world(seed);
    Nemesis nemesis = add_counting_toys(world);
    nemesis.faults = {FaultKind::crash, FaultKind::slow_disk};
    nemesis.has_silences = false;
    nemesis.may_crash = [](NodeId id) { return id != NodeId(2); };

    run_nemesis(world, nemesis);
    EXPECT_EQ(world.incarnation(2), 1U);
    std::set<std::size_t> kinds;
    for (const sim::Fault& fault : world.faults()) {
      EXPECT_TRUE(fault.is<sim::faults::Crash>() || fault.is<sim::faults::SlowDisk>());
      kinds.insert(fault.what.index());
    }
    swarms.insert(kinds);
  }
  EXPECT_EQ(swarms.size(), 3U)
      << "expected runs with only crashes, with only slow disks, and with both";
}

TEST(Nemesis, OldMessagesReturnAndShrinkingKeepsOnlyThatFault) {
  const auto play = [](sim::World& world) {
    Nemesis nemesis = add_counting_toys(world);
    nemesis.faults = {FaultKind::duplication};
    nemesis.workload.clear();
    world.at(1ms, [&] { world.input_bytes(1, toy::input_of(2)); });
    world.listen_to_bytes(2, [&](const Bytes&) {
      if (world.now() > 2s) world.fail("no late message", "a message is late");
    });
    run_nemesis(world, nemesis);
  };

  Minimized smallest;
  for (std::uint64_t seed = 1; seed <= 10 && smallest.faults_before < 5; ++seed)
    smallest = minimize({.seed = seed, .play = play}, {});
  ASSERT_EQ(smallest.plan.size(), 1U);
  EXPECT_TRUE(to_string(smallest.plan[0]).starts_with("node 2 receives 1 old message again at "));
}

}  // namespace
}  // namespace octet::grading
