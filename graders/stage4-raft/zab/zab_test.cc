// Part 4l: ZAB, or atomic broadcast with primary order. Most scenarios are shared with the other
// protocols and live in challenges/, while ensemble.h checks every step.

#include "graders/harness/coverage.h"
#include "graders/stage4-raft/challenges/log_scenarios.h"
#include "graders/stage4-raft/zab/ensemble.h"

namespace octet::zab::grader {
namespace {

constexpr MakeLog make_cluster = make_log<Ensemble>;

GRADED_TEST(Zab, Broadcast, 2,
            "without faults, all servers deliver the leader's transactions in the leader's order" +
                cite("L1", "L2", "L4", "L5", "4l.4")) {
  expect_all_to_report_the_same(make_cluster);
}

GRADED_TEST(Zab, CommandsAreCheap, 1,
            "the leader commits a command in one round trip, with few messages and bytes" +
                cite("L5")) {
  expect_commands_to_be_cheap(make_cluster);
}

GRADED_TEST(Zab, LostMessagesAreResent, 1,
            "the leader resends lost messages without waiting for another command" + cite("L4")) {
  expect_lost_messages_to_be_repeated(make_cluster);
}

GRADED_TEST(
    Zab, ANewEpoch, 2,
    "a new leader finds the most recent history, and broadcasts only once a majority has it" +
        cite("L4", "4l.2", "4l.3")) {
  expect_leaders_to_be_replaced(make_cluster);
}

GRADED_TEST(Zab, AMinorityCommitsNothing, 1,
            "a minority neither establishes an epoch nor delivers a transaction, even if its "
            "messages are duplicated" +
                cite("L3", "4l.3")) {
  expect_a_minority_to_commit_nothing(make_cluster);
}

GRADED_TEST(Zab, ACrashInEachStep, 1,
            "a delivered transaction survives a crash before, between or after the writes of any "
            "step of a failover" +
                cite("L3", "4l.1", "4l.2")) {
  expect_to_survive_a_crash_in_each_step(make_cluster);
}

/// Delays every message containing the old leader's last transaction until a later epoch has
/// started.
void delay_an_old_history(World& world) {
  const auto cluster = make_cluster(world, /*size=*/3, /*config=*/{});
  const NodeId old = cluster->wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster->others({old});

  cluster->connect({{old, rest.front()}});
  world.delay([](const Envelope& sent) { return sent.bytes.find("late") != sent.bytes.npos; }, 3s);
  cluster->propose(old, "late");
  world.run_for(2 * cluster->election_timeout() + 50ms);
  world.crash(old);
  world.heal();

  cluster->expect_progress(rest);
  world.run_for(3s);
  cluster->expect_progress(rest);
}

GRADED_TEST(Zab, InterruptedSynchronization, 2,
            "a delivered transaction survives a rapid succession of leaders and crashes" +
                cite("L3", "4l.1", "4l.2", "4l.3", "4l.4")) {
  grading::expect_marks({"a server drops the end of its log"});
  simulate({.options = limited, .runs = 20}, delay_an_old_history);
  expect_to_survive_changing_leaders(make_cluster);
}

GRADED_TEST(Zab, RandomFaults, 3,
            "all rules hold when faults strike during any of the three phases" +
                cite("L1", "L2", "L3", "L4")) {
  expect_to_survive_all_faults(make_cluster);
}

GRADED_TEST(Zab, KeyValueStore, 3,
            "your store passes the simulated tests of 4d on this log" + cite("L6")) {
  expect_the_store_to_work(make_cluster, Algorithm::zab);
}

}  // namespace
}  // namespace octet::zab::grader
