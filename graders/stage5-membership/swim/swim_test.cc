// Part 5b: SWIM tracks group membership using few messages. Start with this file, in which members
// join, crash and leave, and continue with probing (swim_probes_test.cc), the precedence of updates
// (swim_dissemination_test.cc), rejoining (swim_rejoin_test.cc) and message load
// (swim_traffic_test.cc). All tests use the Group fixture in swim_group.h.

#include "graders/stage5-membership/swim/swim_group.h"

namespace octet::membership::grader {
namespace {

using grading::simulate_untraced;

GRADED_TEST(Swim, JoinThroughASeed, 4,
            "members that know only one seed discover and report all the others, and the group "
            "stays stable" +
                cite("5b.5", "5b.7", "5b.10")) {
  for (const std::size_t size : {1U, 2U, 3U, 5U, 10U, 20U}) {
    simulate({.options = limited}, [=](World& world) {
      ConvergedGroup group(world, size);
      group.expect_no_change(group.periods(30),
                             "all members are up and no message is lost" + cite("5b.2"));

      group.add();
      group.expect_convergence(group.dissemination_time(), cite("5b.5"));
    });
  }
  expect_probing();
}

GRADED_TEST(Swim, ThePeerCrashes, 1,
            "a member whose only peer has crashed declares it failed, and reports that" +
                cite("5b.3", "5b.10")) {
  simulate({.options = limited}, [](World& world) {
    ConvergedGroup group(world, /*size=*/2);
    const NodeId victim = group.ids().back();

    world.crash(victim);
    group.expect_failed(victim, group.detection_time());
    group.expect_convergence(group.periods(2), cite("5b.10"));
  });
  expect_probing();
}

void spread_a_failure(World& world, std::size_t size) {
  ConvergedGroup group(world, size);
  const NodeId victim = group.ids().back();

  std::map<NodeId, std::uint64_t>
      convinced;  // the step in which each member learned of the failure
  group.listen([&](NodeId by, const Changed& change) {
    if (change.node != victim) return;
    if (change.status == Status::failed) convinced[by] = world.latest_step();
    if (!is_present(change.status) || !convinced.contains(by)) return;
    world.fail("a failed member stays failed",
               describe("{} knew that {} had failed, and that member is still down, but now it {}",
                        name(by), name(victim), describe_status(change.status, victim)) +
                   about_entry(by, victim) + cite("5b.4") +
                   witnessed_by({convinced.at(by), world.latest_step()}));
  });

  world.crash(victim);
  group.expect_failed(victim, group.detection_time());

  group.add();
  group.expect_convergence(group.dissemination_time(), cite("5b.5"));
  world.run_for(group.periods(5));
}

GRADED_TEST(
    Swim, AFailedMemberStaysFailed, 1,
    "all members, even a new one, learn of a crash, and no outdated update changes their minds" +
        cite("5b.4", "5b.5", "5b.10")) {
  for (const std::size_t size : {3U, 5U, 10U}) {
    simulate({.options = limited, .runs = 3}, spread_a_failure, size);
  }
  expect_probing();
}

void crash_one(World& world, std::size_t size, const SwimConfig& config) {
  ConvergedGroup group(world, size, config);
  const Duration crash = world.now();

  const NodeId victim = group.ids().back();
  world.crash(victim);
  group.expect_failed(victim, group.detection_time());
  group.expect_suspicion_timeout(victim, crash, config.suspicion_periods, config.suspicion_periods);
}

GRADED_TEST(
    Swim, CrashesAreDetected, 4,
    "a crashed member is suspected for `suspicion_periods` periods and then declared failed" +
        cite("5b.3")) {
  const SwimConfig short_periods = {
      .protocol_period = 400ms, .ping_timeout = 80ms, .suspicion_periods = 15};
  for (const SwimConfig& config : {SwimConfig(), short_periods}) {
    for (const std::size_t size : {2U, 3U, 5U, 10U}) {
      simulate({.options = limited}, crash_one, size, config);
    }
  }
  expect_probing();
}

/// We cut the link between `accuser` and `victim`, and crash both as soon as `witness` learns of
/// the suspicion.
GRADED_TEST(Swim, TheAccuserCrashes, 1,
            "a suspect is declared failed even if the member that first suspected it has crashed" +
                cite("5b.3", "5b.10")) {
  simulate({.options = limited, .runs = 2}, [](World& world) {
    ConvergedGroup group(world, /*size=*/3, {.relays = 0});
    const NodeId witness = group.ids()[0];
    const NodeId accuser = group.ids()[1];
    const NodeId victim = group.ids()[2];

    world.cut_one_way(accuser, victim);
    world.cut_one_way(victim, accuser);
    world.run_until([&] { return group.status(witness, victim) == Status::suspect; },
                    group.detection_time());

    world.crash(accuser);
    world.crash(victim);
    group.expect_failed(victim, group.detection_time());
  });
  expect_probing();
}

/// The victim refutes a suspicion and then crashes before that suspicion would have timed out.
GRADED_TEST(Swim, ACrashAfterARefutation, 1,
            "a new suspicion lasts its full time, even if it follows soon after a refuted one" +
                cite("5b.3", "5b.10")) {
  simulate({.options = limited}, [](World& world) {
    ConvergedGroup group(world, /*size=*/2, {.suspicion_periods = 40});
    const NodeId victim = group.ids().back();

    world.isolate(victim);
    world.run_for(group.periods(6));
    world.heal();
    world.run_for(group.periods(10));
    group.expect_convergence(
        group.dissemination_time(),
        ", since both have had time to refute the other's suspicion" + cite("5b.3"));

    const Duration crash = world.now();
    world.crash(victim);
    group.expect_failed(victim, group.detection_time());
    group.expect_suspicion_timeout(victim, crash, /*min_periods=*/40, /*max_periods=*/40);
  });
  expect_probing();
}

GRADED_TEST(Swim, Dissemination, 4,
            "50 members learn about a new member, and about a crash, within a few periods" +
                cite("5b.5")) {
  simulate_untraced(limited, [](World& world) {
    ConvergedGroup group(world, /*size=*/50);
    // After 100 periods, every member has started a round that includes all peers.
    group.expect_no_change(group.periods(100),
                           "all members are up and no message is lost" + cite("5b.2"));

    const NodeId victim = group.ids()[20];
    world.crash(victim);
    group.expect_failed(victim, group.detection_time());

    group.add();
    group.expect_convergence(group.dissemination_time(), cite("5b.5"));
  });
  expect_probing();
}

/// Expects everyone to record the departure of `leaver`, and nobody to declare it failed once its
/// process has exited. A failure appends `context` to its mention of the Leave.
void leave_and_shut_down(World& world, Group& group, NodeId leaver, const char* context = "") {
  const Duration left_at = world.now();
  group.leave(leaver);
  group.expect_convergence(group.dissemination_time(),
                           " after " + name(leaver) + " has got Leave" + context + cite("5b.9"));

  world.crash(leaver);
  world.run_for(group.detection_time());
  if (const auto failed = group.first_change({leaver, Status::failed}, left_at)) {
    grading::fail(name(leaver) + " has got Leave" + context + ", but " + name(failed->by) +
                  " declares it failed" + cite("5b.9").as(FailureKind::safety) +
                  group.evidence_of(*failed) + about_entry(leaver, leaver));
  }
}

GRADED_TEST(Swim, GracefulLeave, 2,
            "the others learn that a member has left, and never declare it failed" +
                cite("5b.9", "5b.10")) {
  for (const std::size_t size : {2U, 5U, 10U}) {
    for (const std::size_t index : {1U, 0U}) {  // the first member is the only seed
      simulate({.options = limited}, [=](World& world) {
        ConvergedGroup group(world, size);
        const NodeId leaver = group.ids()[index];

        // 1. A member that has left may shut down without being declared failed.
        leave_and_shut_down(world, group, leaver);

        // 2. It can rejoin.
        group.restart(leaver);
        group.expect_convergence(group.rejoin_time(), " after " + name(leaver) +
                                                          " has left and restarted" + cite("5b.8"));

        // 3. It can leave after a restart that was too quick for anyone to notice, when its peers
        // still list it as alive under the higher number that it has forgotten.
        world.crash(leaver);
        group.restart(leaver);
        group.expect_convergence(group.rejoin_time(),
                                 " after the restart of " + name(leaver) + cite("5b.8"));
        leave_and_shut_down(world, group, leaver, " following a quick restart");

        // 4. It can leave again right after a restart. Group checks that it doesn't come back to
        // life.
        group.restart(leaver);
        group.expect_convergence(group.rejoin_time(),
                                 " after the restart of " + name(leaver) + cite("5b.8"));
        world.crash(leaver);
        world.restart(leaver);
        group.leave(leaver);  // before learning of its earlier incarnation
        world.run_for(group.periods(5));
      });
    }
  }
  expect_probing();
}

}  // namespace
}  // namespace octet::membership::grader
