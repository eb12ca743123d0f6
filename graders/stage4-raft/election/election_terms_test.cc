#include "graders/harness/further_seeds.h"
#include "graders/stage4-raft/nemesis_runs.h"

/// How servers learn about later terms (§5.1).
namespace octet::raft::grader {
namespace {

GRADED_TEST(Election, AHigherTermInAReply, 1,
            "a leader adopts a later term that it sees in a reply" + cite("4a.2")) {
  grading::expect_marks({"a leader gets a reply of a later term"});
  simulate_with_nemesis(
      {.crashes = false, .proposals = false, .extra = {ExtraRule::terms_of_replies}, .runs = 10});
}

GRADED_TEST(Election, AStaleLeaderIsIgnored, 1,
            "servers ignore the leader of an earlier term" + cite("4a.2")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, /*size=*/5);
    elect_despite_a_send_only_leader(world, cluster);
  });
}

GRADED_TEST(Election, RandomFaults, 2,
            "despite partitions, pauses and delayed messages, each term has at most one leader and "
            "any majority elects one" +
                cite("4a.1", "4a.2", "4a.3", "4a.4", "4a.5", "4a.6")) {
  grading::require_further_seeds(1);
  grading::expect_marks({"a candidate gets an old vote", "a candidate hears the winner"});
  simulate_with_nemesis({.crashes = false, .proposals = false, .runs = 69});
}

GRADED_TEST(Election, AMuchLaterTermIsAdopted, 1,
            "a server that has missed more than a thousand elections adopts the current term" +
                cite("4a.2", "4a.6")) {
  grading::simulate_untraced(grading::Trial().options, [](World& world) {
    CheckedCluster cluster(world, /*size=*/2);
    elect_after_many_terms(world, cluster);
  });
}

GRADED_TEST(Election, RandomWorkloads, 1,
            "clusters of any size and age follow all rules during random faults, and keep their "
            "leader afterward" +
                cite("4a.1", "4a.2", "4a.3", "4a.4", "4a.5", "4a.6", "4a.7")) {
  grading::require_further_seeds(10);
  simulate_random_workloads({.crashes = false, .proposals = false, .runs = 25});
}

}  // namespace
}  // namespace octet::raft::grader
