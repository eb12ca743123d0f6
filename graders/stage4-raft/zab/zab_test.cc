// Part 4l: atomic broadcast with primary order. Its scenarios are those of every log, in
// challenges/. In all of them, ensemble.h checks each step.

#include "graders/harness/coverage.h"
#include "graders/stage4-raft/challenges/log_scenarios.h"
#include "graders/stage4-raft/zab/ensemble.h"

namespace octet::zab::grader {
namespace {

constexpr MakeLog make_cluster = make_log<Ensemble>;

GRADED_TEST(Zab, Broadcast, 1,
            "all servers deliver the leader's transactions in its order, one round trip each (L1, "
            "L2, L4, L5, 4l.4)") {
  expect_all_to_report_the_same(make_cluster);
  expect_commands_to_be_cheap(make_cluster);
  expect_lost_messages_to_be_repeated(make_cluster);
}

GRADED_TEST(Zab, ANewEpoch, 1,
            "a new leader finds the best history, and broadcasts only when a majority has it (L4, "
            "4l.2, 4l.3)") {
  expect_leaders_to_be_replaced(make_cluster);
}

GRADED_TEST(Zab, InterruptedSynchronisation, 1,
            "a delivered transaction stays, wherever leaders are interrupted and followers crash "
            "(L3, 4l.1 to 4l.4)") {
  expect_to_survive_a_crash_in_each_step(make_cluster);
  grading::expect_marks({"a server drops the end of its log"});
  expect_to_survive_changing_leaders(make_cluster);
}

GRADED_TEST(Zab, RandomFaults, 1,
            "all rules hold when faults come in the middle of the three phases (L1 to L4)") {
  expect_to_survive_all_faults(make_cluster);
}

GRADED_TEST(Zab, KeyValueStore, 1, "your store passes the simulated tests of 4d on this log (L6)") {
  expect_the_store_to_work(make_cluster, Algorithm::zab);
}

}  // namespace
}  // namespace octet::zab::grader
