#include <gtest/gtest.h>

#include "runtime/examples/primary_backup.h"
#include "runtime/tests/toy.h"

namespace octet::sim {
namespace {

using namespace std::chrono_literals;

struct Alarm {
  int number = 0;
};
struct SetAlarm {
  int number = 0;
  Duration after{};
};
struct Rang {
  int number = 0;
  Duration now{};
  Duration wall{};
};
struct BellProtocol : ProtocolDefaults {
  using Timer = std::variant<Alarm>;
  using Input = std::variant<SetAlarm>;
  using Output = std::variant<Rang>;
};

/// Emits its clock readings whenever an Alarm timer fires.
struct Bell {
  using Protocol = BellProtocol;
  using Context = octet::Context<Protocol>;
  struct View {};

  void start(std::span<const Protocol::Record>, Context&) {}
  void on(const SetAlarm& set, Context& ctx) { ctx.set_timer(Alarm{set.number}, set.after); }
  void on(const Alarm& alarm, Context& ctx) {
    ctx.emit(Rang{alarm.number, ctx.now().time_since_epoch(), ctx.wall_clock().time_since_epoch()});
  }
  View view() const { return {}; }
  bool operator==(const Bell&) const = default;
  template <class Archive>
  void serialize(Archive&) {}
};

using Input = BellProtocol::Input;

void add_bells(World& world, std::uint32_t count) {
  for (std::uint32_t id = 1; id <= count; ++id) world.add(id, [] { return make_node(Bell()); });
}

std::vector<Rang> rang(const World& world, NodeId id) {
  std::vector<Rang> all;
  for (const auto& output : world.outputs<BellProtocol::Output>(id)) {
    all.push_back(std::get<Rang>(output));
  }
  return all;
}

TEST(Simulator, ATimerMayTakeYears) {
  constexpr Duration years = 24h * 365 * 100;
  World world(1);
  add_bells(world, 1);

  world.input(1, Input(SetAlarm{1, years}));
  world.run_for(years - 1s);
  EXPECT_TRUE(rang(world, 1).empty());

  world.run_for(2s);
  EXPECT_EQ(rang(world, 1).size(), 1U);
}

TEST(Simulator, TimersWithoutADelayCannotStopTheClock) {
  World world(1, {.max_events = 1'000'000});
  add_bells(world, 1);
  const Input set = SetAlarm{1, 0s};
  world.listen<BellProtocol::Output>(1, [&](const auto&) { world.input(1, set); });
  world.input(1, set).run_for(1s);

  EXPECT_EQ(std::string(world.failure()),
            "the nodes never come to rest: 20000 timers without a delay fire at 0s, and no time "
            "passes");
}

TEST(Simulator, AnyNumberOfTimersMayFireWhileTimePasses) {
  World world(1);
  add_bells(world, 1);
  for (int i = 0; i < 30'000; ++i) world.input(1, Input(SetAlarm{1, 0s})).run_for(1ns);
  for (int i = 0; i < 30'000; ++i) world.input(1, Input(SetAlarm{i, 1ns}));
  world.run_for(1s);

  EXPECT_EQ(world.outputs<BellProtocol::Output>(1).size(), 60'000U);
  EXPECT_TRUE(world.failure().empty());
}

TEST(Simulator, NoTimerTurnsTimeBack) {
  World world(1);
  add_bells(world, 1);

  world.run_for(5s);
  world.input(1, Input(SetAlarm{1, -3s}));
  world.input(1, Input(SetAlarm{2, Duration::max()}));
  world.run_for(1s);
  ASSERT_EQ(rang(world, 1).size(), 1U);
  EXPECT_EQ(rang(world, 1)[0].now, 5s);
}

TEST(Simulator, ClocksDriftAndJump) {
  World world(1);
  add_bells(world, 3);

  // After 10 s, node 1 runs 10% fast and node 2 at half speed, while node 3's wall clock jumps.
  world.run_for(10s);
  world.skew_clock(1, /*parts_per_million=*/100'000);
  world.skew_clock(2, /*parts_per_million=*/-500'000);
  world.jump_clock(3, -1h);

  // One real second is exactly 1100 ms on node 1's clock.
  for (const NodeId id : {1, 2, 3}) world.input(id, Input(SetAlarm{1, 1100ms}));
  world.run_for(1s);
  ASSERT_EQ(rang(world, 1).size(), 1U)
      << "node 1's clock runs fast, so its timer should have fired";
  EXPECT_EQ(rang(world, 1)[0].now, 11100ms);
  EXPECT_TRUE(rang(world, 2).empty());

  world.run_for(2s);
  ASSERT_EQ(rang(world, 2).size(), 1U);
  EXPECT_EQ(rang(world, 2)[0].now, 11100ms)
      << "a timer should fire on time by the node's own clock";
  EXPECT_EQ(rang(world, 3)[0].now, 11100ms) << "a jump should not affect the monotonic clock";
  EXPECT_EQ(rang(world, 3)[0].wall, 11100ms - 1h);
}

TEST(Simulator, NoTimerFiresEarlyByTheClockOfItsNode) {
  for (const std::int64_t skew_ppm : {-500'000, -1, 1, 3, 100'000, 333'333}) {
    World world(1);
    add_bells(world, 1);
    world.run_for(1s + 1ns);
    world.skew_clock(1, skew_ppm);
    for (int i = 0; i < 20; ++i) {
      // Alarm 1 reads the clock at the moment when we set alarm 2.
      const Duration after = 100ms + i * 1ns;
      world.input(1, Input(SetAlarm{1, 0s}));
      world.run_for(0s);
      world.input(1, Input(SetAlarm{2, after}));

      // In every other round, the rate changes while the timer is pending.
      if (i % 2 == 1) {
        world.run_for(10ms);
        world.skew_clock(1, skew_ppm / 2);
      }
      world.run_for(1s);
      world.skew_clock(1, skew_ppm);

      const auto all = rang(world, 1);
      EXPECT_GE(all.back().now, all[all.size() - 2].now + after);
    }
  }
}

TEST(Simulator, ATimerOfAPausedNodeFiresLater) {
  World world(1);
  add_bells(world, 1);

  world.input(1, Input(SetAlarm{1, 1s}));
  world.pause(1);
  world.run_for(10s);
  EXPECT_TRUE(rang(world, 1).empty());

  world.resume(1);
  ASSERT_EQ(rang(world, 1).size(), 1U);
  EXPECT_EQ(rang(world, 1)[0].now, 10s) << "the clock should keep running during a pause";
}

TEST(Simulator, AHandlerThatThrowsEndsItsNodeAlone) {
  World world(1);
  const auto throws = [](toy::Toy&, int, toy::Context&) { throw std::runtime_error("no toy"); };
  toy::add_toys(world, {.on_do = throws});
  world.add(3, [] { return make_node(Bell()); });

  world.input(3, Input(SetAlarm{1, 1s}));
  world.input_bytes(1, toy::input_of(1));
  world.run_for(2s);
  EXPECT_EQ(world.failure(), "node 1 (Toy) threw in its handler of Do{\"number\":1}: no toy");
  EXPECT_FALSE(world.is_up(1));
  EXPECT_EQ(rang(world, 3).size(), 1U);
}

struct Letter {
  std::string text;
};

struct ShredderProtocol : ProtocolDefaults {
  using Input = std::variant<Letter>;
};

/// Throws on every input.
struct Shredder {
  using Protocol = ShredderProtocol;
  using Context = octet::Context<Protocol>;
  struct View {};

  void start(std::span<const Protocol::Record>, Context&) {}
  void on(const Letter&, Context&) { throw std::runtime_error("jammed"); }
  View view() const { return {}; }
  bool operator==(const Shredder&) const = default;
  template <class Archive>
  void serialize(Archive&) {}
};

TEST(Simulator, ALongInputDoesNotBuryTheException) {
  constexpr std::size_t three_rows = 240;
  World world(1);
  world.add(1, [] { return make_node(Shredder()); });

  world.input(1, ShredderProtocol::Input(Letter{std::string(10'000, 'x')}));
  world.run_for(1s);

  const std::string failure = world.failure();
  EXPECT_TRUE(failure.ends_with("xxx...: jammed")) << failure;
  EXPECT_LE(failure.size(), three_rows);
}

TEST(Simulator, ANodeThatCannotReadItsDiskIsDead) {
  World world(1);
  const auto writes = [](toy::Toy&, int, toy::Context& ctx) { ctx.persist(toy::Note{1}); };
  world.add(1, [&] {
    if (world.incarnation(1) == 0) return make_node(toy::Toy{.script = {.on_do = writes}});
    return make_node(examples::primary_backup::Replica({.primary = 1, .backup = 2}));
  });

  world.input_bytes(1, toy::input_of(1));
  world.run_for(1s);
  world.crash(1);
  world.restart(1);
  EXPECT_EQ(
      world.failure(),
      "node 1 (Replica) cannot start: record 1 of 1 on its disk cannot be decoded by its protocol");
  EXPECT_EQ(world.property(), "a node can read its disk");
  EXPECT_FALSE(world.is_up(1));
}

TEST(Simulator, MalformedInputsAreDropped) {
  World world(1, {.trace = true});
  add_bells(world, 1);
  world.input_bytes(1, "rubbish");
  EXPECT_TRUE(world.is_up(1));
  EXPECT_EQ(world.trace().back().kind, trace::Event::Kind::undecodable);
}

TEST(Simulator, ChoicesFollowFromTheSeed) {
  const auto choose = [](toy::Toy& toy, int, toy::Context& ctx) {
    toy.received = static_cast<int>(ctx.choose(1'000));
  };
  const auto choices = [&](std::uint64_t seed) {
    World world(seed);
    toy::add_toys(world, {.on_do = choose});
    std::set<int> all;
    for (const NodeId id : {1, 2, 1, 2, 1, 2, 1, 2, 1, 2}) {
      all.insert(world.input_bytes(id, toy::input_of(1)).view<toy::Toy::View>(id).received);
    }
    return all;
  };

  EXPECT_EQ(choices(1), choices(1));
  EXPECT_NE(choices(1), choices(2));
  EXPECT_GT(choices(1).size(), 7U) << "ten draws out of 1,000 values should hardly ever collide";
}

}  // namespace
}  // namespace octet::sim
