#include <gtest/gtest.h>

#include "runtime/sim/world.h"
#include "runtime/tests/toy.h"

/// Tests World::add_twin(), which runs two nodes under one id.
namespace octet::sim {
namespace {

using namespace std::chrono_literals;
using toy::Toy;
using ToyContext = toy::Context;

constexpr NodeId twin = 9;  // the address of toy 2's twin

constexpr Toy::Script sends_its_id = {.on_do = [](Toy&, int, ToyContext& ctx) {
  ctx.send(1, toy::Say{static_cast<int>(ctx.id().value)});
}};

/// Adds toys 1 and 2, plus a twin of toy 2.
void add_twins(World& world, const Toy::Script& script) {
  toy::add_toys(world, script);
  world.add_twin(twin, /*id=*/2, [script] { return make_node(Toy{script}); });
}

/// Returns the numbers that the toy has received, as the digits of one integer.
int received(const World& world, NodeId id) {
  return world.view<Toy::View>(id).received;
}

TEST(Twins, SpeakWithOneId) {
  World world(1);
  add_twins(world, sends_its_id);
  world.input_bytes(2, toy::input_of(5));
  world.input_bytes(twin, toy::input_of(5));
  world.run_for(1s);
  EXPECT_EQ(received(world, 1), 22);
}

TEST(Twins, BothReceiveWhatIsSentToTheirId) {
  World world(1);
  add_twins(world, {.on_do = toy::say_to_2});
  world.input_bytes(1, toy::input_of(5));
  world.run_for(1s);
  EXPECT_EQ(received(world, 2), 5);
  EXPECT_EQ(received(world, twin), 5);

  world.input_bytes(twin, toy::input_of(5));
  world.run_for(1s);
  EXPECT_EQ(received(world, 2), 5) << "a node's message to itself should not reach its twin";
  EXPECT_EQ(received(world, twin), 55);
}

TEST(Twins, EachHasItsOwnLinks) {
  World world(1);
  add_twins(world, {.on_do = toy::say_to_2});
  world.cut_one_way(1, twin);
  world.input_bytes(1, toy::input_of(5));
  world.run_for(1s);
  EXPECT_EQ(received(world, 2), 5);
  EXPECT_EQ(received(world, twin), 0);
}

TEST(Twins, AreIntroducedInTheTrace) {
  World world(1, {.trace = true});
  add_twins(world, {});
  for (const trace::Event& event : world.trace()) {
    EXPECT_EQ(event.text, event.node == twin ? "a twin of node 2" : "");
    EXPECT_EQ(event.peer, NodeId(event.node == twin ? 2 : 0));
  }
}

TEST(ByzantineNodes, ChangeAndMisdirectMessages) {
  World world(1);
  add_twins(world, sends_its_id);
  const auto from_two = [](const Envelope& message) { return message.from == NodeId(2); };

  world.redirect(from_two, twin);
  world.input_bytes(2, toy::input_of(5));
  world.run_for(1s);
  EXPECT_EQ(received(world, 1), 0);
  EXPECT_EQ(received(world, twin), 2);

  world.heal();
  world.corrupt(from_two);
  world.input_bytes(2, toy::input_of(5));
  world.run_for(1s);
  EXPECT_EQ(world.delivered(), 2U);
  EXPECT_NE(received(world, 1), 2) << "one bit of the message has changed";
}

}  // namespace
}  // namespace octet::sim
