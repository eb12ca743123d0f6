// Part 5g: with Lifeguard (Dadgar, Phillips and Currey 2018), members that might themselves be slow
// are more reluctant to accuse their peers. These tests slow down members or vary the number of
// accusers, whereas lifeguard_timing_test.cc measures a slow member's protocol periods.

#include <algorithm>
#include <ranges>

#include "graders/stage5-membership/swim/swim_group.h"

namespace octet::membership::grader {
namespace {

GRADED_TEST(Lifeguard, ASlowMemberAccusesLess, 3,
            "a member that receives all messages 3 periods late accuses others in at most a third "
            "of the periods" +
                cite("5g.1")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    ConvergedGroup group(world, /*size=*/8, {.lifeguard = true});
    const NodeId slow = group.ids()[3];

    world.delay([=](const sim::Envelope& message) { return message.to == slow; }, 3s);
    world.run_for(group.periods(30));
    const std::size_t before = group.changes().size();
    constexpr int measured_periods = 90;
    world.run_for(group.periods(measured_periods));

    const auto is_accusation = [=](const Group::Change& seen) {
      return seen.by == slow && seen.change.status == Status::suspect;
    };
    const auto accusations =
        std::ranges::count_if(group.changes() | std::views::drop(before), is_accusation);
    constexpr int max_accusations = measured_periods / 3;  // in a third of the periods (5g.1)
    EXPECT_LE(accusations, max_accusations)
        << name(slow)
        << " gets all messages late, so it must raise at most 30 suspicions in 90 periods"
        << cite("5g.1");

    world.heal();
    group.expect_convergence(group.rejoin_time(), cite("5b.8"));
  });
}

/// Slack for a member that doesn't notice an expired suspicion until the next period, which can be
/// 9 times the normal length.
constexpr std::size_t longest_period = 9;

struct ExpectedSuspicion {
  std::size_t survivors = 0;
  std::size_t min_periods = 0;
  std::size_t max_periods = 0;
};

/// Crashes members of a group of seven until only `survivors` remain. The first member to be
/// declared failed must have been suspected for `min_periods` to `max_periods`, where
/// `suspicion_periods` is 100. We don't check later suspicions, which can be shorter because the
/// group has shrunk.
void check_suspicion_timeout(const ExpectedSuspicion& expected) {
  simulate({.options = limited}, [=](World& world) {
    ConvergedGroup group(world, /*size=*/7, {.suspicion_periods = 100, .lifeguard = true});

    const Duration crash = world.now();
    for (std::size_t i = expected.survivors; i < group.ids().size(); ++i)
      world.crash(group.ids()[i]);
    NodeId first = group.ids().back();
    group.expect_failed(first, group.periods(800));

    world.run_for(10ms);  // allow time for outputs that are waiting for a disk write
    for (const Group::Change& seen : std::views::reverse(group.changes())) {
      if (seen.change.status == Status::failed) first = seen.change.node;
    }
    group.expect_suspicion_timeout(first, crash, expected.min_periods,
                                   expected.max_periods + longest_period);
  });
}

GRADED_TEST(Lifeguard, UnconfirmedSuspicionsLastLonger, 3,
            "a suspicion takes longer to time out if fewer than four members share it" +
                cite("5g.2")) {
  // A lone accuser waits six times as long as four do, and two wait at least twice as long (5g.2).
  // With three, any visible increase is enough.
  check_suspicion_timeout({.survivors = 1, .min_periods = 600, .max_periods = 600});
  check_suspicion_timeout({.survivors = 2, .min_periods = 200, .max_periods = 600});
  check_suspicion_timeout({.survivors = 3, .min_periods = 102, .max_periods = 600});
}

/// After the victim refutes a suspicion shared by both peers, it crashes along with one peer,
/// leaving a single accuser. With `duplicates`, the first suspicion's messages are redelivered.
void accuse_again(World& world, bool duplicates) {
  ConvergedGroup group(world, /*size=*/3, {.suspicion_periods = 20, .lifeguard = true});
  const NodeId victim = group.ids()[2];
  if (duplicates) world.duplicate([](const sim::Envelope&) { return true; }, 30s);
  world.drop([=](const sim::Envelope& sent) { return sent.to == victim; });
  world.run_for(group.periods(12));
  world.heal();
  group.expect_convergence(group.rejoin_time(), cite("5b.8"));

  const Duration crash = world.now();
  world.crash(group.ids()[1]);
  world.crash(victim);
  group.expect_failed(victim, group.periods(200));
  world.run_for(10ms);  // allow time for outputs that are waiting for a disk write
  group.expect_suspicion_timeout(victim, crash, /*min_periods=*/80,
                                 /*max_periods=*/120 + longest_period);
}

GRADED_TEST(Lifeguard, OldAccusersDoNotCount, 1,
            "the accusers of a refuted suspicion do not shorten the next one" + cite("5g.2")) {
  for (const bool duplicates : {false, true}) {
    simulate({.options = limited, .runs = 4}, accuse_again, duplicates);
  }
}

/// Four members accuse a victim, but one misses the refutation. After three crashes, just two
/// members remain to accuse the new incarnation.
GRADED_TEST(Lifeguard, AMissedRefutation, 1,
            "a suspicion does not inherit the accusers of the one that it replaces" +
                cite("5g.2")) {
  simulate({.options = limited}, [](World& world) {
    ConvergedGroup group(world, /*size=*/5, {.suspicion_periods = 300, .lifeguard = true});
    const NodeId unaware = group.ids().front();
    const NodeId victim = group.ids().back();
    const std::vector<NodeId> bystanders = {group.ids()[2], group.ids()[3]};

    // 1. All four peers suspect the victim.
    world.isolate(victim);
    world.run_for(40s);

    // 2. The victim refutes while one accuser is cut off.
    world.heal();
    world.isolate(unaware);
    world.run_for(40s);

    // 3. The victim crashes, along with two members that could have accused it again.
    for (const NodeId id : bystanders) world.crash(id);
    world.crash(victim);
    world.run_for(60s);

    // 4. Four accusers would end the suspicion after 300 periods, but two need 600 or more (5g.2).
    world.heal();
    world.run_for(400s);
    EXPECT_TRUE(group.status(unaware, victim) == Status::suspect)
        << name(unaware) << " must still suspect " << name(victim)
        << ", whose latest incarnation has only two accusers, but it does not" << cite("5g.2");
  });
}

/// Checks that an unconfirmed suspicion has a long timeout. The tests of confirmations end with
/// this check, because plain SWIM, whose timeout is always short, would otherwise pass them.
void expect_a_lone_accuser_to_wait() {
  grading::simulate_untraced(limited,
                             [](World& world) { accuse_again(world, /*duplicates=*/false); });
}

GRADED_TEST(Lifeguard, ConfirmationsShortenASuspicion, 3,
            "a suspicion ends after about `suspicion_periods` periods once four members share it, "
            "or all other members in a smaller group" +
                cite("5g.2")) {
  for (const std::size_t size : {2U, 5U, 8U}) {
    simulate({.options = limited, .runs = 2}, [=](World& world) {
      ConvergedGroup group(world, size, {.lifeguard = true});
      const NodeId victim = group.ids().back();
      const Duration crash = world.now();
      world.crash(victim);
      group.expect_failed(victim, group.periods(25));
      group.expect_suspicion_timeout(victim, crash, /*min_periods=*/5, /*max_periods=*/25);
    });
  }

  // A second or third accuser takes at least 2.5% off the 600 periods of a lone one (5g.2).
  for (const std::size_t survivors : {2U, 3U}) {
    check_suspicion_timeout({.survivors = survivors, .min_periods = 100, .max_periods = 585});
  }
  for (const std::size_t survivors : {4U, 6U}) {
    check_suspicion_timeout({.survivors = survivors, .min_periods = 100, .max_periods = 100});
  }
  expect_a_lone_accuser_to_wait();
}

/// Shrinks the group to three members and crashes one, which leaves two possible accusers.
void let_the_last_two_accuse(World& world, std::size_t size) {
  ConvergedGroup group(world, size, {.lifeguard = true});
  for (std::size_t i = 3; i < size; ++i) world.crash(group.ids()[i]);
  group.expect_convergence(group.periods(200), cite("5g.2"));
  world.run_for(group.periods(60));
  world.crash(group.ids()[2]);
  group.expect_failed(group.ids()[2], group.periods(17));
}

GRADED_TEST(Lifeguard, FailedMembersNeedNotConfirm, 1,
            "a suspicion does not wait for confirmations from members that have failed" +
                cite("5g.2")) {
  for (const auto size : {3U, 6U}) simulate({.options = limited}, let_the_last_two_accuse, size);
  expect_a_lone_accuser_to_wait();
}

/// We pause the fourth accuser for half of the minimum suspicion timeout.
GRADED_TEST(
    Lifeguard, ALateConfirmation, 1,
    "the shortened timeout counts from the start of the suspicion, not from the confirmation" +
        cite("5g.2")) {
  simulate({.options = limited}, [](World& world) {
    ConvergedGroup group(world, /*size=*/5, {.suspicion_periods = 100, .lifeguard = true});
    const NodeId late = group.ids()[3];
    const NodeId victim = group.ids()[4];
    const Duration crash = world.now();
    world.pause(late);
    world.crash(victim);
    world.run_for(group.periods(50));
    world.resume(late);
    group.expect_failed(victim, group.periods(200));
    world.run_for(10ms);  // allow time for outputs that are waiting for a disk write
    group.expect_suspicion_timeout(victim, crash, /*min_periods=*/100,
                                   /*max_periods=*/100 + longest_period);
  });
  expect_a_lone_accuser_to_wait();
}

/// We isolate a member until the suspicion is no longer gossiped, and then restore just the
/// incoming links, so that the member has to learn of the suspicion from a probe.
GRADED_TEST(Lifeguard, BuddySystem, 3,
            "the next probe tells a suspected member about the suspicion" + cite("5g.3")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    ConvergedGroup group(world, /*size=*/6,
                         {.relays = 0, .suspicion_periods = 10'000, .lifeguard = true});
    const NodeId suspect = group.ids().back();
    const std::uint64_t number = group.own_incarnation(suspect);

    world.isolate(suspect);
    world.run_for(group.periods(200));
    for (const NodeId id : group.ids()) world.heal_one_way(id, suspect);

    bool is_probed = false;
    const sim::Observation observation = world.observe(
        [&](const sim::SentMessage& message) { is_probed = is_probed || message.to == suspect; });
    ASSERT_TRUE(world.run_until([&] { return is_probed; }, group.periods(100)))
        << "the others must keep probing " << name(suspect) << " while they suspect it"
        << cite("5b.1");

    world.run_for(20ms);
    EXPECT_GT(group.own_incarnation(suspect), number)
        << name(suspect) << " must refute at once, because a member that suspects it has just "
        << "probed it" << cite("5g.3");

    world.heal();
    group.expect_convergence(group.rejoin_time(), cite("5b.8"));
  });
}

}  // namespace
}  // namespace octet::membership::grader
