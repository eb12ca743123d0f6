#include "graders/harness/further_seeds.h"
#include "graders/harness/large_count.h"
#include "graders/stage5-membership/swim/swim_group.h"
#include "testing/node_lists.h"

/// Tests for rejoining after restarts and network partitions.
namespace octet::membership::grader {
namespace {

GRADED_TEST(Swim, ARestartedMemberReturns, 3,
            "a member rejoins after a restart, even if it is the only seed" +
                cite("5b.7", "5b.8")) {
  for (const std::size_t size : {2U, 5U, 10U}) {
    for (const bool is_seed : {false, true}) {
      simulate({.options = limited}, [=](World& world) {
        ConvergedGroup group(world, size);
        const NodeId member = is_seed ? group.ids().front() : group.ids().back();
        for (int i = 0; i < 2; ++i) {
          world.crash(member);
          group.expect_failed(member, group.detection_time());
          group.restart(member);
          group.expect_convergence(group.rejoin_time(),
                                   " after the restart of " + name(member) + cite("5b.8"));
        }
      });
    }
  }
  expect_probing();
}

GRADED_TEST(Swim, AMemberRestartsManyTimes, 1,
            "a restarted member outbids the verdict on it, however high the incarnation number in "
            "that verdict is" +
                cite("5b.4", "5b.8")) {
  // Each restart raises the verdict's number, so a member that counts up from 0 runs out of time.
  constexpr int restarts = 200;
  simulate({.options = limited}, [](World& world) {
    ConvergedGroup group(world, /*size=*/2);
    const NodeId member = group.ids().back();
    for (int i = 0; i < restarts; ++i) {
      world.crash(member);
      group.expect_failed(member, group.detection_time());
      group.restart(member);
      group.expect_convergence(group.rejoin_time(),
                               " after the restart of " + name(member) + cite("5b.8"));
    }
  });
  expect_probing();
}

GRADED_TEST(Swim, TheSeedStartsLate, 1,
            "members that start while their seed is down join once it is back" +
                cite("5b.7", "5b.8")) {
  simulate({.options = limited}, [](World& world) {
    Group group(world, /*size=*/1);
    const NodeId seed = group.ids().front();

    world.crash(seed);
    for (int i = 0; i < 3; ++i) group.add();
    world.run_for(group.periods(10));

    group.restart(seed);
    group.expect_convergence(group.rejoin_time(), " once their seed is back" + cite("5b.8"));
  });
  expect_probing();
}

/// Partitions the group until `other` has been declared failed, and heals it `periods` periods
/// later.
void split(World& world, Group& group, const std::vector<NodeId>& one,
           const std::vector<NodeId>& other, std::size_t periods) {
  world.partition({one, other});
  const NodeId at = one.front();
  const Duration within = 2 * group.detection_time();
  for (const NodeId id : other) {
    const auto has_given_up = [&] {
      return group.status(at, id).value_or(Status::failed) == Status::failed;
    };
    if (group.run_until(has_given_up, within)) continue;
    Group::fail_late(
        within, name(id) + " must be declared failed by the other side" + cite("5b.3", "5b.5"),
        name(at) + " " + describe_status(group.status(at, id), id) + about_entry(at, id));
  }

  world.run_for(group.periods(periods));
  world.heal();
}

GRADED_TEST(Swim, APartitionHeals, 2,
            "the two sides of a partition declare each other failed, and reunite when it heals" +
                cite("5b.8")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    ConvergedGroup group(world, /*size=*/6);
    const auto& ids = group.ids();
    split(world, group, {ids[0], ids[1], ids[2], ids[3]}, {ids[4], ids[5]}, /*periods=*/60);
    group.expect_convergence(group.rejoin_time(), " after the partition has healed" + cite("5b.8"));
  });
  expect_probing();
}

void split_without_the_seed(World& world, std::size_t size, std::size_t periods) {
  ConvergedGroup group(world, size);
  const NodeId seed = group.ids().front();
  const std::vector<NodeId> rest = grading::without(group.ids(), {seed});
  const std::vector<NodeId> one_side = grading::first_of(rest, size / 2);

  world.crash(seed);
  split(world, group, one_side, grading::without(rest, one_side), periods);
  group.restart(seed);
  group.expect_convergence(group.rejoin_time(), " once their seed is back" + cite("5b.8"));
}

GRADED_TEST(
    Swim, APartitionHealsWithoutTheSeed, 1,
    "the two sides of a partition reunite even if their only seed was down in the meantime" +
        cite("5b.8")) {
  simulate({.options = limited}, split_without_the_seed, /*size*/ 3U,
           /*periods=*/std::size_t{grading::large_count});
  for (const std::size_t size : {3U, 7U}) {
    simulate({.options = limited, .runs = 3}, split_without_the_seed, size, /*periods=*/60U);
  }
  expect_probing();
}

GRADED_TEST(Swim, OneMemberJoinsTwoGroups, 2,
            "two groups merge when a new member has a seed in each of them" + cite("5b.7")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Group group(world, /*size=*/4);
    constexpr NodeId absent_seed = 1'000;
    const NodeId second = group.add({absent_seed});
    for (int i = 0; i < 3; ++i) group.add({second});
    world.run_for(group.periods(40));

    EXPECT_FALSE(group.status(second, group.ids()[0]))
        << name(second)
        << " knows a member of a separate group, which it can't have discovered through its seeds"
        << about_entry(second, group.ids()[0]) << cite("5b.7");

    group.add({absent_seed, group.ids()[0], second});
    group.expect_convergence(
        group.rejoin_time(),
        " after a newcomer with seeds in both groups has joined" + cite("5b.7"));
  });
  expect_probing();
}

GRADED_TEST(Swim, RandomFaults, 2,
            "all members find each other again after crashes, pauses, partitions and message loss" +
                cite("5b.8", "5b.3", "5b.10")) {
  grading::require_further_seeds(2);
  simulate_with_nemesis(/*runs=*/60, /*lifeguard=*/false);
  expect_probing();
}

}  // namespace
}  // namespace octet::membership::grader
