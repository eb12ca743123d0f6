#include "graders/stage4-raft/cluster.h"

/// How servers learn about later terms (§5.1).
namespace octet::raft::trial {
namespace {

GRADED_TEST(Election, AnAnswerDeposes, 1,
            "a leader steps down when a reply shows a later term (4a.2)") {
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
  simulate({.options = limited, .runs = 30}, [](World& world) {
    Cluster cluster(world, 3);
    const NodeId alone = cluster.servers().back();
    const std::vector<NodeId> others = cluster.others({alone});
    world.isolate(alone);
    NodeId leader = others.front();
    bool was_candidate = false;
    // It has just started its election timer, so that it will not start another election soon.
    const auto stands_too = [&] {
      const View now = cluster.view(alone);
      const bool has_just_stood = now.role == Role::candidate && !was_candidate;
      was_candidate = now.role == Role::candidate;
      for (const NodeId id : cluster.leaders(others)) leader = id;
      return has_just_stood && cluster.view(leader).role == Role::leader &&
             cluster.view(leader).term == now.term;
    };
    if (world.run_until(stands_too, 1s)) {
      const Term term = cluster.view(leader).term;
      world.heal().run_for(250ms);
      EXPECT_EQ(cluster.view(alone).role, Role::follower)
          << name(alone) << " was a candidate in term " << number(term) << ", in which "
          << name(leader) << " leads, and has received its heartbeats since";
      EXPECT_EQ(number(cluster.view(leader).term), number(term));
    }
    world.heal();
    cluster.wait_for_a_settled_leader();
  });
}

}  // namespace
}  // namespace octet::raft::trial
