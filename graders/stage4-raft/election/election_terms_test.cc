#include "graders/stage4-raft/basic_rules.h"

/// How servers learn about later terms (§5.1).
namespace octet::raft::trial {
namespace {

GRADED_TEST(Election, AnAnswerDeposes, 1,
            "a leader or a candidate adopts the later term of a reply (4a.2)") {
  expect_candidates_to_adopt_terms();
  simulate({.options = limited, .runs = 10}, [](World& world) {
    Cluster cluster(world, 3);
    const NodeId old = cluster.wait_for_a_settled_leader();
    const Term term = cluster.view(old).term;
    world.isolate(old);
    const NodeId leader = cluster.wait_for_a_settled_leader(cluster.others({old}));
    const NodeId between = cluster.others({old, leader}).front();
    world.heal().bridge(between, {old}, {leader});
    const auto answers = measure(world, {old}, between);
    world.run_for(2s);
    const View now = cluster.view(old);
    if (answers->messages > 0) {
      EXPECT_FALSE(now.role == Role::leader && now.term == term)
          << name(old) << " still leads in term " << number(term) << ", although " << name(between)
          << ", which is in a later term, has sent " << answers->messages << " messages to it";
    }
    world.heal();
    cluster.wait_for_a_settled_leader();
  });
}

GRADED_TEST(Election, ACandidateFollows, 1,
            "a candidate becomes a follower when it hears from the leader of its term "
            "(4a.2)") {
  expect_candidates_to_follow();
}

}  // namespace
}  // namespace octet::raft::trial
