#include <gtest/gtest.h>

#include <functional>
#include <set>

#include "runtime/sim/world.h"
#include "runtime/tests/toy.h"

/// Tests World::fingerprint(), which we use to compare two runs.
namespace octet::sim {
namespace {

using namespace std::chrono_literals;

/// Gives toy 1 an input, then plays `more`, and returns the fingerprint of the whole run.
std::uint64_t fingerprint(
    toy::Toy::Script script, const std::function<void(World&)>& more = [](World&) {}) {
  World world(1);
  toy::add_toys(world, script);
  world.run_for(1s);
  world.input_bytes(1, toy::input_of(1));
  world.run_for(1s);
  more(world);
  return world.fingerprint();
}

TEST(Fingerprint, DependsOnEffectsAndViews) {
  const std::vector<toy::Toy::Script> scripts = {
      {},
      {.on_do = toy::say_to_2},
      {.on_do = [](toy::Toy&, int, toy::Context& ctx) { ctx.send(2, toy::Say{2}); }},
      {.on_do = [](toy::Toy&, int, toy::Context& ctx) { ctx.send(3, toy::Say{2}); }},
      {.on_do = [](toy::Toy&, int, toy::Context& ctx) { ctx.emit(toy::Emitted{2}); }},
      {.on_do = [](toy::Toy&, int, toy::Context& ctx) { ctx.persist(toy::Note{2}); }},
      {.on_do = [](toy::Toy&, int, toy::Context& ctx) { ctx.set_timer(toy::Tick{2}, 9s); }},
      {.on_do = [](toy::Toy&, int, toy::Context& ctx) { ctx.set_timer(toy::Tick{2}, 9s, 10s); }},
      {.on_do = [](toy::Toy& toy, int, toy::Context&) { toy.received = 2; }}};

  std::set<std::uint64_t> all;
  for (const toy::Toy::Script& script : scripts) all.insert(fingerprint(script));
  EXPECT_EQ(all.size(), scripts.size());
  EXPECT_TRUE(all.contains(fingerprint({.on_do = toy::say_to_2})))
      << "repeating a run should give the same fingerprint";
}

TEST(Fingerprint, DependsOnTimingAndFailures) {
  const auto late = [](World& world) { world.input_bytes(1, toy::input_of(1)); };
  const auto later = [](World& world) {
    world.run_for(1s);
    world.input_bytes(1, toy::input_of(1));
  };
  const auto fail = [](World& world) { world.fail("a property", "does not hold"); };
  const std::set<std::uint64_t> all = {
      fingerprint({.on_do = toy::say_to_2}), fingerprint({.on_do = toy::say_to_2}, late),
      fingerprint({.on_do = toy::say_to_2}, later), fingerprint({.on_do = toy::say_to_2}, fail)};
  EXPECT_EQ(all.size(), 4U);
}

}  // namespace
}  // namespace octet::sim
