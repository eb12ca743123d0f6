#include <string>

#include "graders/harness/further_seeds.h"
#include "graders/stage4-raft/basic_rules.h"
#include "graders/stage4-raft/nemesis_runs.h"
#include "graders/stage4-raft/workload_checks.h"

/// Messages that are delayed, reordered or duplicated (§5.3).
namespace octet::raft::grader {
namespace {

GRADED_TEST(Replication, AStaleRequestTruncatesNothing, 1,
            "a delayed request removes no entries that a newer request has added" + cite("4b.2")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, /*size=*/3);
    const NodeId leader = cluster.wait_for_committing_leader();
    const NodeId reachable = cluster.others({leader}).front();
    cluster.connect({{leader, reachable}});

    // Delay the first request so that the second command can commit before it arrives. The leader
    // might not send that request until its next heartbeat.
    bool is_slow = true;
    world.delay([&](const Envelope& sent) { return is_slow && sent.to == reachable; }, 270ms);
    const auto delayed = measure(world, {reachable});
    const std::string first = cluster.propose(leader);
    world.run_for(20ms);
    world.run_until([&] { return delayed->messages > 0; }, cluster.heartbeats(1));
    is_slow = false;

    const std::string second = cluster.propose(leader);
    cluster.wait_until_committed(second, {leader}, cluster.heartbeats(20));

    const auto is_gone = [&] {
      return !cluster.has_in_log(reachable, first) || !cluster.has_in_log(reachable, second);
    };
    EXPECT_FALSE(world.run_until(is_gone, 500ms))
        << about_field(reachable, "log") << name(reachable) << " lacks "
        << quote(cluster.has_in_log(reachable, first) ? second : first)
        << ", although the leader has committed " << quote(second) << " with no other follower"
        << cite("4b.2");

    cluster.expect_progress({leader, reachable});
  });
}

GRADED_TEST(
    Replication, StaleRepliesAreIgnored, 1,
    "a re-elected leader forgets its old match indexes and ignores replies to its old requests" +
        cite("4b.5")) {
  expect_old_replies_not_to_count();
}

GRADED_TEST(
    Replication, DuplicatedMessages, 1,
    "when every message is duplicated, servers apply each command once and traffic stays bounded" +
        cite("4b.4", "4b.7")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/3, with_max_bytes(100));
    expect_few_requests(world, cluster, LinkFault::duplicates, /*commands=*/30);
  });
  expect_duplicates_to_cause_nothing();
}

GRADED_TEST(
    Replication, EveryRequestIsAHeartbeat, 1,
    "a busy leader neglects no follower, and each of its requests resets the election timer" +
        cite("4a.6", "4a.7")) {
  simulate_with_nemesis({.crashes = false, .extra = {ExtraRule::heartbeats}, .runs = 15});
}

GRADED_TEST(Replication, RandomFaults, 5,
            "despite message loss, partitions and pauses, all servers agree on one log and any "
            "majority can commit" +
                cite("4a.1", "4a.2", "4a.3", "4a.4", "4a.5", "4a.6")) {
  grading::require_further_seeds(1);
  grading::expect_marks(
      {"a follower truncates its log", "a leader gets a reply from its earlier term"});
  simulate_with_nemesis({.crashes = false, .runs = 150, .rotating_runs = 30});
}

GRADED_TEST(
    Replication, RandomWorkloads, 1,
    "all rules hold during random faults, whatever the number, size and contents of the commands" +
        cite("4b.1", "4b.2", "4b.3", "4b.4", "4b.5", "4b.6", "4b.7", "4b.8")) {
  grading::require_further_seeds(6);
  simulate_random_workloads({.crashes = false, .runs = 30});
}

}  // namespace
}  // namespace octet::raft::grader
