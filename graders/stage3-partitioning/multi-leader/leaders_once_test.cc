#include <set>

#include "graders/stage3-partitioning/multi-leader/leaders_group.h"

/// Tests that each update is applied exactly once despite duplicates and crashes (3d.2, 3d.5).
namespace octet::multi_leader::grader {
namespace {

/// Issues identical Adds at all leaders, which defeats deduplication by content.
void write_identical_adds(World& world, Group& group, int rounds) {
  for (int round = 0; round < rounds; ++round) {
    for (const NodeId id : group.leaders()) {
      group.write_unchecked(id, Add{"likes", 1});
      group.write_unchecked(id, Add{"likes", 1});
      group.set(id, "x");
      world.run_for(3ms);
    }
  }
}

void expect_likes(Group& group, std::int64_t likes) {
  const View view = group.expect_agreement();
  const auto place = view.counters.find("likes");
  const std::int64_t shown = place == view.counters.end() ? 0 : place->second;
  EXPECT_EQ(shown, likes) << "the counter \"likes\" must be the sum of all Adds" << cite("3d.2");
}

/// Checks that idle leaders send just a few small messages (3d.6).
void expect_quiescence(World& world, const Group& group) {
  constexpr int intervals = 20;
  const auto traffic = measure(world);
  world.run_for(intervals * group.config().sync_interval);
  const std::uint64_t messages = traffic->messages;

  // These are the limits that 3d.6 states.
  constexpr std::uint64_t max_per_interval_and_direction = 8;
  const std::uint64_t max_messages = intervals * 2 * group.links() * max_per_interval_and_direction;
  const std::uint64_t max_average_bytes = 50 + 20 * group.size();

  EXPECT_LE(messages, max_messages)
      << "too many messages in " << intervals << " intervals without a write, over "
      << group.links() << " links" << cite("3d.6");
  EXPECT_LE(traffic->bytes, messages * max_average_bytes)
      << "too many bytes in " << messages
      << " messages between leaders that have no new writes to exchange" << cite("3d.6");
}

GRADED_TEST(MultiLeader, DuplicatesCountOnce, 3,
            "an update counts once no matter how often it arrives, and its duplicates die out" +
                cite("3d.2", "3d.6")) {
  for (const Topology& topology : {ring(3), ring(4), mesh(3), mesh(5)}) {
    simulate(once, [&](World& world) {
      const std::size_t size = topology.leaders.size();
      Group group(world, topology, {.causal = size == 4, .sync_interval = size == 5 ? 2s : 100ms});
      group.duplicate([](const Envelope& each) { return each.bytes.size() % 2 == 0; }, 700ms);
      group.duplicate([](const Envelope& each) { return each.bytes.size() % 2 == 1; }, 0ms);
      constexpr int rounds = 12;
      write_identical_adds(world, group, rounds);
      group.heal();

      const std::int64_t likes = rounds * 2 * static_cast<std::int64_t>(group.size());
      expect_likes(group, likes);
      world.run_for(1s);  // wait for the duplicates delayed by 700 ms
      expect_likes(group, likes);
      expect_quiescence(world, group);
    });
  }
}

GRADED_TEST(MultiLeader, IdleLeadersSendLittle, 1,
            "idle leaders exchange only a few small messages, however many keys they hold" +
                cite("3d.6")) {
  simulate(once, [](World& world) {
    Group group(world, ring(3));
    for (int i = 0; i < 300; ++i) group.set(group[i % 3], "key " + std::to_string(i));
    group.expect_agreement();
    world.run_for(1s);
    group.heal();
    expect_quiescence(world, group);
  });
}

/// Crashes the leader after `effects` effects of a write, then restarts it and issues more writes.
void crash_while_writing(World& world, Group& group, NodeId id, std::size_t effects) {
  group.add(id, "hits");
  world.run_for(50ms);

  world.crash_after_effects(id, effects);
  group.add(id, "hits");
  group.set(id, "x");
  world.run_for(20ms);

  world.crash(id);
  world.run_for(20ms);
  world.restart(id);
  group.add(id, "hits");
  group.set(id, "x");
}

GRADED_TEST(
    MultiLeader, CrashesAnywhere, 3,
    "a leader can crash between any two effects without a write being lost or counted twice" +
        cite("3d.2", "3d.5")) {
  for (std::size_t effects = 0; effects < 6; ++effects) {
    simulate(once, [&](World& world) {
      Group group(world, ring(4));
      for (const NodeId id : group.leaders()) crash_while_writing(world, group, id, effects);
      group.expect_agreement();
    });
  }
}

/// Restarts all leaders in isolation and checks that their next writes aren't mistaken for
/// duplicates.
void restart_alone(World& world, Group& group, std::int64_t likes = 0) {
  constexpr int rounds = 4;
  const std::int64_t in_a_round = 2 * static_cast<std::int64_t>(group.size());
  write_identical_adds(world, group, rounds);
  const View before = group.expect_agreement();

  world.drop(every_message);
  lose_power(world, group.leaders());
  for (const NodeId id : group.leaders()) {
    EXPECT_EQ(group.view(id), before)
        << "leader " << mention(id) << " must show the same data after a restart" << cite("3d.5");
  }

  for (const NodeId id : group.leaders()) group.set(id, "of " + std::to_string(id.value));
  group.set(group[0], "x", "after");
  group.heal();
  expect_likes(group, likes + rounds * in_a_round);

  write_identical_adds(world, group, /*rounds=*/1);
  expect_likes(group, likes + (rounds + 1) * in_a_round);
}

GRADED_TEST(MultiLeader, RestartsLoseNothing, 2,
            "restarted leaders show the same data as before, and their next writes count as new" +
                cite("3d.2", "3d.5")) {
  for (const bool causal : {false, true}) {
    for (const Topology& topology : {line(1), ring(3), line(4)}) {
      simulate(once, [=](World& world) {
        Group group(world, topology, {.causal = causal});
        restart_alone(world, group);
      });
    }
  }
}

/// We write enough to trigger log compaction, if the solution implements it, before restarting.
GRADED_TEST(MultiLeader, StateSurvivesCompaction, 1,
            "leaders with long logs still have every update after a restart" + cite("3d.5")) {
  grading::simulate_untraced({}, [](World& world) {
    Group group(world, line(2));
    for (int i = 0; i < 500; ++i) {
      for (const NodeId id : group.leaders()) group.write_unchecked(id, Add{"likes", 1});
      if (i % 20 == 0) world.run_for(5ms);
    }
    for (int i = 0; i < 12; ++i)
      group.set(group[0], "large", std::to_string(i) + std::string(100'000, 'l'));
    group.set(group[1], "x");

    restart_alone(world, group, /*likes=*/1'000);
  });
}

/// In each round, isolated leaders accept a few writes that often have no visible effect, such as a
/// repeated value or amounts that cancel out. Some rounds start by restarting all leaders.
void write_the_same_again(World& world, bool causal) {
  grading::Random random(world.seed(), "the same");
  Group group(world, line(3), {.causal = causal});
  const std::vector<std::string> values = {"", "a", "a", "a", "b", "b"};
  std::int64_t likes = 0;
  for (int round = 0; round < 60; ++round) {
    const View before = group.view(group[0]);
    world.drop(every_message);
    if (random.below(2) == 0) lose_power(world, group.leaders());

    std::set<std::string> last_values;
    for (const NodeId id : group.leaders()) {
      ASSERT_EQ(group.view(id), before)
          << "leader " << mention(id) << " must keep all writes" << cite("3d.5");
      for (std::uint64_t left = random.below(4); left > 0; --left) {
        const std::string& value = values[random.below(values.size())];
        const std::int64_t amount = static_cast<std::int64_t>(random.below(3)) - 1;
        if (left % 2 == 0) {
          group.write_unchecked(id, Add{"likes", amount});
          likes += amount;
        }
        group.write_unchecked(id, Set{"same", value});
        if (left == 1) last_values.insert(value);
      }
    }

    world.run_for(5ms);
    group.heal();
    world.run_for(group.bound());
    expect_likes(group, likes);
    ASSERT_TRUE(last_values.empty() || last_values.contains(group.view(group[0]).values["same"]))
        << "the winning value must be some leader's last write, since that write supersedes the "
           "leader's earlier ones"
        << cite("3d.3");
  }
}

GRADED_TEST(MultiLeader, RedundantWritesStillCount, 1,
            "a write that leaves a value unchanged is persisted and replicated like any other" +
                cite("3d.3", "3d.5")) {
  for (const bool causal : {false, true}) simulate(once, write_the_same_again, causal);
}

}  // namespace
}  // namespace octet::multi_leader::grader
