#include <fmt/format.h>

#include "graders/harness/world/about.h"
#include "graders/stage5-membership/swim/swim_group.h"
#include "runtime/describe.h"
#include "testing/node_lists.h"

/// Tests for refutation and the precedence of updates.
namespace octet::membership::grader {
namespace {

void isolate_until_suspected(World& world, Group& group, NodeId member) {
  const Duration isolated_at = world.now();
  world.isolate(member);

  const Duration within = group.periods(2 * group.ids().size() + 2);
  const auto is_suspected = [&] {
    return group.first_change({member, Status::suspect}, isolated_at).has_value();
  };
  if (group.run_until(is_suspected, within)) return;

  const NodeId peer = grading::without(group.ids(), {member}).front();
  Group::fail_late(within,
                   "some member must suspect " + name(member) + ", because it is isolated" +
                       cite("5b.1", "5b.2"),
                   grading::about({peer}) + "nobody does" + about_entry(peer, member) +
                       about_messages({.to = member, .since = isolated_at}));
}

/// Isolates the member at this position until it is suspected. The first member is the seed.
void refute_a_suspicion(World& world, std::size_t size, std::size_t accused) {
  ConvergedGroup group(world, size, {.suspicion_periods = 20});
  const NodeId member = group.ids()[accused];
  const std::uint64_t number = group.own_incarnation(member);

  isolate_until_suspected(world, group, member);
  world.heal();
  group.expect_convergence(group.periods(20), ", since the suspected " + name(member) +
                                                  " is reachable again and can refute" +
                                                  cite("5b.3"));
  EXPECT_GT(group.own_incarnation(member), number)
      << name(member) << " must refute with a higher incarnation number"
      << about_entry(member, member) << cite("5b.4");

  world.run_for(group.periods(30));
  if (const auto failed = group.first_change({member, Status::failed})) {
    grading::fail(describe("{} declares {} failed, although that member was reachable "
                           "for most of the 20 periods that it had to refute",
                           name(failed->by), name(member)) +
                  cite("5b.3").as(FailureKind::safety) + group.evidence_of(*failed));
  }
}

GRADED_TEST(Swim, ALiveMemberRefutes, 4,
            "a wrongly suspected member refutes the suspicion with a higher incarnation number, "
            "and is not declared failed" +
                cite("5b.3", "5b.4")) {
  for (const std::size_t size : {2U, 3U, 5U, 8U}) {
    simulate({.options = limited, .runs = 2}, refute_a_suspicion, size, /*accused=*/1U);
    if (size == 3)
      simulate({.options = limited, .runs = 6}, refute_a_suspicion, size, /*accused=*/0U);
  }
  expect_probing();
}

/// Runs until the messages delayed by 60 s have arrived, and checks that none of them makes a
/// member believe that the victim is back.
void expect_no_resurrection(World& world, const Group& group, NodeId victim, const char* how) {
  const Duration known = world.now();
  world.run_for(65s);
  for (const Status status : {Status::alive, Status::suspect}) {
    if (const auto revived = group.first_change({victim, status}, known)) {
      grading::fail(describe("{} has {}, and all members knew it, but later {} {}", name(victim),
                             how, name(revived->by), describe_status(status, victim)) +
                    cite("5b.4") + group.evidence_of(*revived));
    }
  }
}

/// Duplicates every message 60 s later, so that stale acks and alive updates keep arriving after
/// the victim has crashed.
void repeat_old_messages(World& world, std::size_t size, Duration end, bool leaves) {
  world.duplicate([](const sim::Envelope&) { return true; }, 60s);
  Group group(world, size);
  world.run_for(end);  // if `end` is 20 s, the victim's duplicated join has yet to arrive

  const NodeId victim = group.ids().back();
  if (leaves) {
    group.leave(victim);
    group.expect_convergence(group.dissemination_time(), cite("5b.9"));
  }

  world.crash(victim);
  world.note(
      fmt::format("node {} is down, but every old message arrives again after 60 s", victim.value));
  group.expect_failed(victim, group.detection_time());
  expect_no_resurrection(world, group, victim, leaves ? "left" : "failed");
  group.expect_convergence(1ms, ", however many old messages arrive" + cite("5b.2", "5b.4"));
}

/// A suspicion reaches its subject a second time, after that member has refuted a later one.
void repeat_old_suspicion(World& world) {
  ConvergedGroup group(world, /*size=*/2, {.suspicion_periods = 20});
  const NodeId member = group.ids()[1];
  const Violation why = ", since " + name(member) + " is reachable again" + cite("5b.3");

  isolate_until_suspected(world, group, member);
  world.heal();
  world.duplicate([](const sim::Envelope&) { return true; }, 60s);
  group.expect_convergence(group.periods(20), why);

  isolate_until_suspected(world, group, member);
  world.heal();
  group.expect_convergence(group.periods(20), why);

  world.note("copies of the messages about the first suspicion arrive 60 s after the originals");
  world.run_for(65s);
}

GRADED_TEST(Swim, OldMessagesChangeNothing, 3,
            "old acks do not count for new probes, and stale updates do not revive a member" +
                cite("5b.2", "5b.4")) {
  for (const std::size_t size : {2U, 5U}) {
    for (const Duration end : {Duration(65s), Duration(20s)}) {
      for (const bool leaves : {false, true}) {
        simulate({.options = limited}, repeat_old_messages, size, end, leaves);
      }
    }
  }
  simulate({.options = limited}, repeat_old_suspicion);
  expect_probing();
}

GRADED_TEST(Swim, AMemberFailsTwice, 1,
            "a failure with a higher incarnation number replaces an earlier failure, so that stale "
            "updates cannot revive the member" +
                cite("5b.4")) {
  grading::expect_marks({"a member fails twice"});
  simulate({.options = limited, .runs = 3}, [](World& world) {
    ConvergedGroup group(world, /*size=*/3);
    const NodeId seed = group.ids()[0];
    const NodeId paused = group.ids()[1];
    const NodeId victim = group.ids()[2];
    const auto to_paused = [=](const sim::Envelope& sent) { return sent.to == paused; };

    // 1. All members see the first failure.
    world.crash(victim);
    group.expect_failed(victim, group.detection_time());

    // 2. The victim rejoins, but the news to `paused` is delayed by 60 s.
    world.pause(paused);
    world.delay(to_paused, 60s);
    group.restart(victim);
    world.run_for(group.periods(8));
    const auto shown = world.view<SwimView>(seed).members;
    const MemberState alive{Status::alive, group.own_incarnation(victim)};
    if (!shown.contains(victim) || shown.at(victim) != alive)
      return;  // a correct member can take longer to rejoin
    grading::mark("a member fails twice");

    // 3. `paused` learns of the second failure before the delayed news arrives.
    world.crash(victim);
    world.drop(to_paused);
    group.expect_failed(victim, group.detection_time());
    world.heal();
    world.resume(paused);
    world.run_for(group.dissemination_time());
    expect_no_resurrection(world, group, victim, "failed");
  });
  expect_probing();
}

}  // namespace
}  // namespace octet::membership::grader
