#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <type_traits>

#include "runtime/tests/conformance/model_checker_driver.h"
#include "runtime/tests/conformance/simulator_driver.h"
#include "runtime/tests/conformance/tcp_driver.h"

// Verifies that every world provides the guarantees of runtime/node.h. Each test scripts two nodes
// and specifies both expected outputs and forbidden observations, using a common driver interface:
//
//     forbid(what, is_seen)    an invariant: no observation may match
//     input, send_garbage      a valid input, and bytes that do not decode
//     crash, restart
//     reaches(id, outputs)     runs until the node has emitted exactly these
//
// The simulator and TCP drivers execute a single run. Since the model checker fires timers in any
// order, it requires forbid() to hold in every run but reaches() in just one.

namespace octet::conformance {
namespace {

using namespace std::chrono_literals;
using Kind = Step::Kind;

template <class Driver>
class Conformance : public testing::Test {};

using Drivers = testing::Types<SimulatorDriver, TcpDriver, ModelCheckerDriver>;

struct DriverNames {
  template <class Driver>
  static std::string GetName(int) {
    if (std::is_same_v<Driver, SimulatorDriver>) return "Simulator";
    return std::is_same_v<Driver, TcpDriver> ? "Tcp" : "ModelChecker";
  }
};
TYPED_TEST_SUITE(Conformance, Drivers, DriverNames);

Step emit(std::string text) {
  return {.kind = Kind::emit, .text = std::move(text)};
}
Step send(NodeId to, std::string text) {
  return {.kind = Kind::send, .text = std::move(text), .to = to};
}
Step set(std::string text, Duration after) {
  return {.kind = Kind::set_timer, .text = std::move(text), .after = after};
}
Step cancel(std::string text) {
  return {.kind = Kind::cancel_timer, .text = std::move(text)};
}
Step persist(std::string text) {
  return {.kind = Kind::persist, .text = std::move(text)};
}
Step compact(std::string text) {
  return {.kind = Kind::compact, .text = std::move(text)};
}

/// Returns how many times `text` was emitted, summed over all nodes.
std::size_t count(const Observation& at, const std::string& text) {
  std::size_t all = 0;
  for (const auto& [id, outputs] : at.outputs) {
    all += static_cast<std::size_t>(std::ranges::count(outputs, text));
  }
  return all;
}

auto more_often_than(std::size_t max, std::string text) {
  return [=](const Observation& at) { return count(at, text) > max; };
}

/// Returns the number of durable records on node 1, or 0 if its disk can't be inspected.
std::size_t durable(const Observation& at) {
  const auto disk = at.disks.find(1);
  return disk == at.disks.end() ? 0 : disk->second.size();
}

auto disk_is_none_of(std::set<Strings> allowed) {
  return [=](const Observation& at) {
    const auto disk = at.disks.find(1);
    return disk != at.disks.end() && !allowed.contains(disk->second);
  };
}

/// Returns the outputs after the last occurrence of `text`, or all outputs if there is none.
Strings since(const std::string& text, const Strings& outputs) {
  return {std::find(outputs.rbegin(), outputs.rend(), text).base(), outputs.end()};
}

TYPED_TEST(Conformance, EffectsHappenInOrder) {
  TypeParam world;
  world.forbid("an output was emitted before the one that should precede it",
               [](const Observation& at) {
                 return count(at, "c") > count(at, "b") || count(at, "b") > count(at, "a");
               });
  world.input(1, {emit("a"), persist("r"), emit("b"), emit("c")});
  EXPECT_TRUE(world.reaches(1, {"started with", "a", "b", "c"}));
}

TYPED_TEST(Conformance, ASetTimerFiresOnce) {
  TypeParam world;
  world.forbid("the timer fired twice", more_often_than(1, "alarm short"));
  world.input(1, {set("short", 10ms), set("long", 60ms)});
  EXPECT_TRUE(world.reaches(1, {"started with", "alarm short", "alarm long"}));
}

TYPED_TEST(Conformance, AReplacedTimerNeverFires) {
  TypeParam world;
  world.forbid("a replaced timer fired", more_often_than(1, "alarm moved"));
  world.input(1, {set("moved", 10ms), set("mark", 20ms), set("moved", 40ms), set("end", 60ms)});
  EXPECT_TRUE(world.reaches(1, {"started with", "alarm mark", "alarm moved", "alarm end"}));
}

TYPED_TEST(Conformance, ACancelledTimerNeverFires) {
  TypeParam world;
  world.forbid("a canceled timer fired", more_often_than(0, "alarm no"));
  world.input(1, {set("no", 10ms), set("end", 40ms), cancel("no"), cancel("never set")});
  EXPECT_TRUE(world.reaches(1, {"started with", "alarm end"}));
}

TYPED_TEST(Conformance, ATimerMayBeSetAgainAfterItFired) {
  TypeParam world;
  world.input(1, {set("again", 5ms)});
  EXPECT_TRUE(world.reaches(1, {"started with", "alarm again"}));
  world.input(1, {set("again", 5ms)});
  EXPECT_TRUE(world.reaches(1, {"started with", "alarm again", "alarm again"}));
}

TYPED_TEST(Conformance, WhatFollowsAPersistWaitsForTheDisk) {
  TypeParam world;
  world.forbid("emitted before the record is durable",
               [](const Observation& at) { return count(at, "after") > durable(at); });
  Strings outputs = {"started with"};
  for (int i = 0; i < 20; ++i) {
    world.input(1, {persist("r"), emit("after")});
    outputs.push_back("after");
    ASSERT_TRUE(world.reaches(1, outputs));
  }
}

TYPED_TEST(Conformance, ASendFollowsItsRecord) {
  TypeParam world;
  world.forbid("sent before the record is durable", [](const Observation& at) {
    return count(at, "from 1: durable") > 0 && durable(at) == 0;
  });
  world.input(1, {persist("r"), send(2, "durable")});
  EXPECT_TRUE(world.reaches(2, {"started with", "from 1: durable"}));
}

TYPED_TEST(Conformance, RecordsSurviveInOrder) {
  TypeParam world;
  // A crash can lose an input entirely, or preserve just a prefix of a handler's records.
  world.forbid("the records on disk are out of order or have a gap",
               disk_is_none_of({{}, {"1"}, {"1", "2"}, {"1", "3"}, {"1", "2", "3"}, {"3"}}));
  world.input(1, {persist("1"), persist("2"), emit("first batch")});
  world.input(1, {persist("3"), emit("second batch")});
  EXPECT_TRUE(world.reaches(1, {"started with", "first batch", "second batch"}));

  world.crash(1);
  world.restart(1);
  EXPECT_TRUE(
      world.reaches(1, {"started with", "first batch", "second batch", "started with 1 2 3"}));
}

TYPED_TEST(Conformance, AcknowledgedRecordsSurviveACrash) {
  TypeParam world;
  world.forbid("a crash lost an acknowledged record", [](const Observation& at) {
    const Strings later = since("told", at.outputs.at(1));
    return count(at, "told") > 0 && std::ranges::contains(later, "started with");
  });
  world.input(1, {persist("r"), emit("told")});
  EXPECT_TRUE(world.reaches(1, {"started with", "told"}));

  world.crash(1);
  world.restart(1);
  EXPECT_TRUE(world.reaches(1, {"started with", "told", "started with r"}));
}

TYPED_TEST(Conformance, ACompactReplacesWhatWasBefore) {
  TypeParam world;
  world.forbid("the disk holds neither the old records nor the compacted ones",
               disk_is_none_of({{}, {"1"}, {"1", "2"}, {"sum"}, {"sum", "3"}}));
  world.input(1, {persist("1"), persist("2"), compact("sum"), persist("3"), emit("done")});
  EXPECT_TRUE(world.reaches(1, {"started with", "done"}));

  world.crash(1);
  world.restart(1);
  EXPECT_TRUE(world.reaches(1, {"started with", "done", "started with sum 3"}));
}

TYPED_TEST(Conformance, ARestartForgetsTimers) {
  TypeParam world;
  world.forbid("a timer of an earlier incarnation fires", [](const Observation& at) {
    const Strings incarnation = since("started with", at.outputs.at(1));
    return std::ranges::count(incarnation, "alarm old") >
           std::ranges::count(incarnation, "set old");
  });
  world.input(1, {emit("set old"), set("old", 20ms)});

  world.crash(1);
  world.restart(1);
  EXPECT_TRUE(world.reaches(1, {"started with", "set old", "started with"}));

  world.input(1, {set("new", 60ms)});
  EXPECT_TRUE(world.reaches(1, {"started with", "set old", "started with", "alarm new"}));
}

TYPED_TEST(Conformance, LargeMessagesArrive) {
  TypeParam world;
  const std::string large(3 << 20, 'x');
  world.forbid("the message arrived with different contents", [&](const Observation& at) {
    const Strings& outputs = at.outputs.at(2);
    return outputs.size() > 1 && outputs[1] != "from 1: " + large && outputs[1] != "started with";
  });
  world.input(1, {send(2, large)});
  EXPECT_TRUE(world.reaches(2, {"started with", "from 1: " + large}));
}

TYPED_TEST(Conformance, AMessageToOneselfArrives) {
  TypeParam world;
  world.forbid("the message arrived twice", more_often_than(1, "from 1: note"));
  world.input(1, {send(1, "note")});
  EXPECT_TRUE(world.reaches(1, {"started with", "from 1: note"}));
}

TYPED_TEST(Conformance, MalformedBytesAreDropped) {
  TypeParam world;
  world.send_garbage(1);
  world.input(1, {emit("alive")});
  EXPECT_TRUE(world.reaches(1, {"started with", "alive"}));
}

TYPED_TEST(Conformance, AChoiceIsInItsRange) {
  TypeParam world;
  world.forbid("choose() is out of range", more_often_than(0, "chose something else"));
  Strings outputs = {"started with"};
  for (int i = 0; i < 12; ++i) {
    world.input(1, std::vector<Step>(4, Step{.kind = Kind::choose}));
    outputs.insert(outputs.end(), 4, "chose one of 3");
    ASSERT_TRUE(world.reaches(1, outputs));
  }
}

}  // namespace
}  // namespace octet::conformance
