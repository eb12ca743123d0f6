#include "graders/harness/further_seeds.h"
#include "graders/stage4-raft/nemesis_runs.h"

/// Tests that crash servers at arbitrary points in the protocol.
namespace octet::raft::grader {
namespace {

/// Restarts a leader 20 ms after its election, in time for duplicates of the votes to arrive.
void restart_a_new_leader(World& world) {
  CheckedCluster cluster(world, /*size=*/3);
  world.duplicate(every_message, 50ms);
  const NodeId leader = cluster.wait_for_leader();
  world.run_for(20ms);
  world.crash(leader);
  world.restart(leader);
  cluster.expect_progress();
}

GRADED_TEST(Persistence, ARestartedLeaderFollows, 1,
            "a restarted leader does not count the votes of its last election again" +
                cite("4a.4", "4c.3")) {
  simulate({.options = limited, .runs = 3}, restart_a_new_leader);
}

GRADED_TEST(
    Persistence, RandomCrashes, 3,
    "after any crash, a server recovers every term and entry that it has told others about" +
        cite("4c.1", "4c.2", "4c.3")) {
  grading::require_further_seeds(1);
  grading::expect_marks({"a crash loses entries", "a follower truncates its log"});
  simulate_with_nemesis({.extra = {ExtraRule::crash_points}, .runs = 69, .rotating_runs = 20});
}

void restart_after_a_long_run(const ExtraRules& extra) {
  grading::simulate_untraced(grading::Trial().options, [&](World& world) {
    CheckedCluster cluster(world, /*size=*/2, /*config=*/{}, extra);
    cluster.propose_many(elect_after_many_terms(world, cluster), over_a_thousand);
    wait_for_the_backlog(world, cluster, cluster.servers());
    for (const NodeId id : cluster.servers()) world.crash(id).restart(id);
    cluster.expect_progress();
  });
}

GRADED_TEST(Persistence, ARestartAfterALongRun, 1,
            "servers recover their term and log after more than a thousand terms and entries" +
                cite("4c.3")) {
  restart_after_a_long_run({});
}

GRADED_TEST(Persistence, TheVoteIsRecovered, 1,
            "after any crash, a server recovers the vote that it has told others about" +
                cite("4c.1", "4c.3")) {
  grading::expect_marks({"a crash loses a vote"});
  const ExtraRules extra = {ExtraRule::crash_points, ExtraRule::durable_votes};
  simulate_with_nemesis({.proposals = false, .extra = extra, .runs = 40});
  simulate_with_nemesis({.extra = extra, .runs = 2, .rotating_runs = 10});
  restart_after_a_long_run({ExtraRule::durable_votes});
}

GRADED_TEST(Persistence, RandomWorkloads, 1,
            "a server could recover its term, vote and log at any moment, however long it has run" +
                cite("4c.1", "4c.2", "4c.3")) {
  grading::require_further_seeds(5);
  simulate_random_workloads({.runs = 30});
}

}  // namespace
}  // namespace octet::raft::grader
