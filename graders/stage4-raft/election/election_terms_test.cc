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

}  // namespace
}  // namespace octet::raft::grader
