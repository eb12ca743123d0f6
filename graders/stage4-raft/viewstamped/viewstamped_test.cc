// Part 4k: Viewstamped Replication. Start with this file, which runs the shared scenarios in
// challenges/, and continue with the protocol-specific ones in viewstamped_recovery_test.cc. In
// both, vr_cluster.h checks every step.

#include "graders/harness/coverage.h"
#include "graders/stage4-raft/challenges/log_scenarios.h"
#include "graders/stage4-raft/viewstamped/vr_cluster.h"

namespace octet::vr::grader {
namespace {

constexpr MakeLog make_cluster = make_log<VrCluster>;

GRADED_TEST(
    Viewstamped, NormalOperation, 1,
    "without faults, all replicas report the same commands, and none needs its disk for that" +
        cite("L1", "L2", "L4", "L5", "4k.1")) {
  expect_all_to_report_the_same(make_cluster);
}

GRADED_TEST(Viewstamped, CommandsAreCheap, 1,
            "the primary commits a command in one round trip, with few messages and bytes" +
                cite("L5")) {
  expect_commands_to_be_cheap(make_cluster);
}

GRADED_TEST(Viewstamped, LostMessagesAreResent, 1,
            "the primary resends lost messages without waiting for another command" + cite("L4")) {
  expect_lost_messages_to_be_repeated(make_cluster);
}

GRADED_TEST(Viewstamped, ViewChanges, 2,
            "every new view begins with all committed entries" + cite("L3", "L4", "4k.2", "4k.3")) {
  expect_leaders_to_be_replaced(make_cluster);
}

GRADED_TEST(
    Viewstamped, AMinorityCommitsNothing, 1,
    "a minority neither starts a view nor commits an entry, even if its messages are duplicated" +
        cite("L3", "4k.4")) {
  expect_a_minority_to_commit_nothing(make_cluster);
}

GRADED_TEST(Viewstamped, RandomFaults, 3,
            "all rules hold when faults strike during view changes and recoveries" +
                cite("L1", "L2", "L3", "L4")) {
  grading::expect_marks(
      {"a server drops the end of its log", "a replica restarts during its recovery"});
  expect_to_survive_changing_leaders(make_cluster);
  expect_to_survive_all_faults(make_cluster);
}

GRADED_TEST(Viewstamped, KeyValueStore, 3,
            "your store passes the simulated tests of 4d on this log" + cite("L6")) {
  expect_the_store_to_work(make_cluster, Algorithm::vr);
}

}  // namespace
}  // namespace octet::vr::grader
