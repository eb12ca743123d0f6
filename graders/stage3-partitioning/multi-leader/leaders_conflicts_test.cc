#include "graders/harness/world/guard.h"
#include "graders/stage3-partitioning/multi-leader/leaders_group.h"

/// Tests conflict resolution among writes to the same key (3d.3).
namespace octet::multi_leader::grader {
namespace {

/// Has all leaders write the same keys in isolation, varying the number of writes so that some
/// logical timestamps tie and others differ.
void write_concurrently(World& world, Group& group) {
  world.drop(every_message);
  for (const std::string key : {"x", "y", "z"}) {
    for (const NodeId id : group.leaders()) group.set(id, key);
  }
  for (std::size_t place = 0; place < group.size(); ++place) {
    for (std::size_t i = 0; i < place; ++i) group.set(group[place], "mine");
    for (std::size_t i = place; i < group.size(); ++i) group.set(group[place], "yours");
  }

  world.run_for(5ms);
  group.heal();
}

/// Returns the converged view of a run in which the messages of leader `late` are delayed.
View converged_view(World& world, const Topology& topology, std::size_t late) {
  Group group(world, topology);
  world.run_for(300ms);
  write_concurrently(world, group);
  group.delay(sent_by(group[late]), 600ms);
  // Besides the time that 3d.1 allows, this covers the delayed messages.
  constexpr Duration time_to_agree = 5s;
  return group.expect_agreement(time_to_agree);
}

GRADED_TEST(MultiLeader, ConcurrentWritesConverge, 3,
            "all leaders pick the same winner among concurrent writes to a key, whatever order "
            "they arrive in" +
                cite("3d.1", "3d.3")) {
  for (const Topology& topology : {line(2), line(4), ring(4), star(5), mesh(4)}) {
    simulate(once, [&](World& world) {
      std::vector<View> agreed;
      for (std::size_t late = 1; late < topology.leaders.size(); ++late) {
        World other(world.seed(), grading::lenient(limited));
        agreed.push_back(converged_view(other, topology, late));
      }
      agreed.push_back(converged_view(world, topology, /*late=*/0));

      for (const View& each : agreed) {
        EXPECT_EQ(each, agreed.back())
            << "the same writes must lead to the same values in whatever order they arrive"
            << cite("3d.3");
      }
    });
  }
}

GRADED_TEST(
    MultiLeader, ThreeWritesHaveOneWinner, 1,
    "leaders agree on a winner when two writes are ordered and a third is concurrent with both" +
        cite("3d.3")) {
  // The second leader sees the first leader's write, while the third sees neither.
  simulate(once, [](World& world) {
    Group group(world, mesh(3));
    for (std::size_t turn = 0; turn < 6; ++turn) {  // all orders of the three ids
      const NodeId first = group[turn % 3];
      const NodeId second = group[(turn + 1 + turn / 3) % 3];
      const NodeId third = group[(turn + 2 - turn / 3) % 3];

      world.isolate(third);
      group.set(first, "x");
      group.wait_until_converged(first, second);
      group.set(second, "x");
      group.set(third, "x");

      group.heal();
      group.expect_agreement();
    }
  });
}

/// Makes the clocks drift by up to 10% and sets the wall clocks hours apart.
void set_clocks(World& world, const Group& group) {
  grading::Random random(world.seed(), "clocks");
  for (const NodeId id : group.leaders()) {
    world.jump_clock(id, std::chrono::minutes(random.below(240)) - 2h);
    constexpr std::int64_t max_drift_ppm = 100'000;
    world.skew_clock(id,
                     static_cast<std::int64_t>(random.below(2 * max_drift_ppm)) - max_drift_ppm);
  }
}

/// Writes "x" at a leader that has seen all earlier writes and checks that this write wins.
void write_last(World& world, Group& group, NodeId id, int round) {
  const std::string value = "the last one of round " + std::to_string(round);
  group.set(id, "x", value);
  const View agreed = group.expect_agreement();
  EXPECT_EQ(agreed.values.at("x"), value)
      << "leader " << mention(id) << " had seen all other writes, so its write must win"
      << cite("3d.3");
  world.jump_clock(id, round % 2 == 0 ? 2h : -2h);
}

GRADED_TEST(MultiLeader, CausallyLaterWriteWins, 3,
            "a write beats every write that its leader had seen, regardless of clock skew" +
                cite("3d.3")) {
  for (const Topology& topology : {line(2), line(3), mesh(4)}) {
    simulate(once, [&](World& world) {
      Group group(world, topology);
      set_clocks(world, group);

      int round = 0;
      for (int i = 0; i < 2; ++i) {
        for (const NodeId id : group.leaders()) write_last(world, group, id, ++round);
        for (std::size_t place = group.size(); place-- > 0;) {
          write_last(world, group, group[place], ++round);
        }
      }

      // The later write must win even though the other leader has written 300 times before it.
      for (int i = 0; i < 300; ++i) group.set(group[0], i % 2 == 0 ? "x" : "z");
      world.run_for(1s);
      write_last(world, group, group[1], ++round);

      world.crash(group[1]);
      world.restart(group[1]);
      write_last(world, group, group[1], ++round);
      write_last(world, group, group[0], ++round);
    });
  }
}

/// The 12 ms pause lets the last leader receive the second leader's write, typically before a sync
/// brings the five updates that preceded it. The last leader's own write still has to win.
GRADED_TEST(
    MultiLeader, LaterWriteWinsDespiteGaps, 1,
    "a write beats one that its leader had seen, even if that leader is missing other updates" +
        cite("3d.3")) {
  simulate(once, [](World& world) {
    Group group(world, mesh(3));
    for (int round = 0; round < 8; ++round) {
      world.isolate(group[2]);
      for (int i = 0; i < 5; ++i) group.set(group[0], "missing " + std::to_string(i));
      group.wait_until_converged(group[0], group[1]);

      group.heal();
      group.set(group[1], "x");
      world.run_for(12ms);
      group.set(group[2], "x");
      group.expect_agreement();
    }
  });
}

}  // namespace
}  // namespace octet::multi_leader::grader
