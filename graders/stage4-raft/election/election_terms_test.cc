#include "graders/stage4-raft/basic_rules.h"

/// How servers learn about later terms (§5.1).
namespace octet::raft::grader {
namespace {

GRADED_TEST(Election, AHigherTermInAReply, 1,
            "a candidate adopts the later term of a reply (4a.2)") {
  expect_candidates_to_adopt_terms();
}

GRADED_TEST(Election, ACandidateStepsDown, 1,
            "a candidate becomes a follower when it hears from the leader of its term "
            "(4a.2)") {
  expect_candidates_to_follow();
}

GRADED_TEST(Election, AStaleLeaderIsIgnored, 1,
            "a leader of an earlier term changes nothing at the other servers (4a.2)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, 5);
    elect_despite_a_send_only_leader(world, cluster);
  });
}

}  // namespace
}  // namespace octet::raft::grader
