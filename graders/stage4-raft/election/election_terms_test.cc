#include "graders/stage4-raft/nemesis_runs.h"

/// How servers learn about later terms (§5.1).
namespace octet::raft::grader {
namespace {

GRADED_TEST(Election, AHigherTermInAReply, 1,
            "a leader adopts the later term of a reply to its request (4a.2)") {
  grading::expect_marks({"a leader gets a reply of a later term"});
  simulate_with_nemesis(
      {.crashes = false, .proposals = false, .extra = {ExtraRule::terms_of_replies}, .runs = 10});
}

GRADED_TEST(Election, AStaleLeaderIsIgnored, 1,
            "a leader of an earlier term changes nothing at the other servers (4a.2)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, 5);
    elect_despite_a_send_only_leader(world, cluster);
  });
}

GRADED_TEST(Election, RandomFaults, 4,
            "despite partitions, pauses and late messages, a term has at most one leader, and "
            "every majority elects one (4a.1 to 4a.6)") {
  grading::expect_marks({"a candidate gets an old vote", "a candidate hears the winner"});
  simulate_with_nemesis({.crashes = false, .proposals = false, .runs = 69, .has_long_run = true});
}

}  // namespace
}  // namespace octet::raft::grader
