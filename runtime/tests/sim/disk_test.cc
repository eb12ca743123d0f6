#include <gtest/gtest.h>

#include "runtime/examples/primary_backup.h"
#include "runtime/tests/toy.h"

namespace octet::sim::disks {
namespace {

using namespace std::chrono_literals;
using namespace examples::primary_backup;

constexpr NodeId primary = 10;
constexpr NodeId backup = 20;

void add_pair(World& world) {
  for (const NodeId id : {primary, backup}) {
    world.add(id, [] { return make_node(Replica({.primary = primary, .backup = backup})); });
  }
}

Protocol::Input append(std::string entry) {
  return Append{std::move(entry)};
}

std::vector<std::string> log(const World& world, NodeId id) {
  return world.view<Replica::View>(id).log;
}

TEST(SimulatedDisk, WritesOfABusyDiskGoInOneBatch) {
  World world(1, {.disk_latency = 100ms});
  add_pair(world);

  // Entries 2 and 3 arrive while the disk is busy with entry 1, until 100 ms.
  world.input(primary, append("1"));
  world.run_for(50ms);
  world.input(primary, append("2"));
  world.input(primary, append("3"));
  world.run_for(51ms);
  EXPECT_EQ(world.durable_records(primary).size(), 1U);

  // They become durable together at 200 ms: neither at 199 ms, and both at 201 ms.
  world.run_for(98ms);
  EXPECT_EQ(world.durable_records(primary).size(), 1U);

  world.run_for(2ms);
  EXPECT_EQ(world.durable_records(primary).size(), 3U);
}

TEST(SimulatedDisk, ACrashPreservesAPrefixOfPendingWrites) {
  std::set<std::size_t> kept;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    World world(seed, {.disk_latency = 100ms});
    add_pair(world);
    for (const char* entry : {"1", "2", "3"}) world.input(primary, append(entry));

    world.crash(primary);
    world.restart(primary);
    const auto left = log(world, primary);
    kept.insert(left.size());
    const std::vector<std::string> all = {"1", "2", "3"};
    EXPECT_TRUE(std::equal(left.begin(), left.end(), all.begin()));
  }
  EXPECT_EQ(kept, (std::set<std::size_t>{0, 1, 2, 3}));
}

TEST(SimulatedDisk, DisksMayLoseWhatTheyPromised) {
  World world(1);
  add_pair(world);
  for (const char* entry : {"1", "2", "3"}) world.input(primary, append(entry));
  world.run_for(1s);
  world.isolate(primary);

  world.crash(backup);
  world.restart_without_last(backup, /*records=*/2);
  EXPECT_EQ(log(world, backup).size(), 1U);

  world.crash(backup);
  world.restart_with_empty_disk(backup);
  EXPECT_TRUE(log(world, backup).empty());

  world.crash(backup);
  world.restart(backup);
  EXPECT_TRUE(log(world, backup).empty());
}

TEST(SimulatedDisk, ACrashFallsBetweenTwoEffects) {
  // The Copy handler persists the entry before replying.
  for (const std::size_t effects : {0U, 1U, 2U}) {
    World world(1, {.disk_latency = 0ms});
    add_pair(world);

    world.crash_after_effects(backup, effects);
    world.input(primary, append("x"));
    world.run_for(50ms);
    EXPECT_FALSE(world.is_up(backup));
    EXPECT_TRUE(world.outputs<Protocol::Output>(primary).empty())
        << "the reply waits for the disk, so the crash should have discarded it";
    if (effects == 0) {
      EXPECT_TRUE(world.durable_records(backup).empty());
    }

    world.restart(backup);
    world.run_for(1s);
    EXPECT_EQ(world.outputs<Protocol::Output>(primary).size(), 1U);
  }
}

TEST(SimulatedDisk, APausedNodeSendsNothingWhileItsDiskWorks) {
  World world(1, {.disk_latency = 100ms});
  add_pair(world);

  world.input(primary, append("x"));
  world.pause(primary);
  world.run_for(1s);
  EXPECT_EQ(world.durable_records(primary).size(), 1U);
  EXPECT_TRUE(log(world, backup).empty());

  world.resume(primary);
  world.run_for(1s);
  EXPECT_EQ(log(world, backup).size(), 1U);
}

TEST(SimulatedDisk, EffectsKeepTheirOrderOverAPause) {
  World world(1, {.disk_latency = 100ms});
  const auto notify = [](toy::Toy&, int number, toy::Context& ctx) {
    if (number == 1) ctx.persist(toy::Note{number});
    ctx.emit(toy::Emitted{number});
  };
  toy::add_toys(world, {.on_do = notify});

  world.input_bytes(1, toy::input_of(1));
  world.pause(1);
  world.input_bytes(1, toy::input_of(2));
  world.run_for(1s);  // the disk is done by now
  world.resume(1);
  world.run_for(1s);

  EXPECT_EQ(codec::to_json(world.outputs<toy::Protocol::Output>(1)),
            R"([{"Emitted":{"number":1}},{"Emitted":{"number":2}}])");
}

TEST(SimulatedDisk, ASlowDiskIsSlow) {
  World world(1);
  add_pair(world);

  world.slow_disk(backup, 5s);
  world.input(primary, append("x"));
  world.run_for(5s);
  EXPECT_TRUE(world.outputs<Protocol::Output>(primary).empty());

  world.run_for(1s);
  EXPECT_EQ(world.outputs<Protocol::Output>(primary).size(), 1U);
}

}  // namespace
}  // namespace octet::sim::disks
