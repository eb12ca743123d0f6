#include "graders/stage4-raft/pre-vote/leadership.h"

#include <gtest/gtest.h>

namespace octet::raft::grader {

Config with_pre_vote() {
  return {.servers = {}, .pre_vote = true};
}

Leadership leadership(const Cluster& cluster) {
  Leadership now{.leaders = cluster.leaders(), .terms = {}};
  for (const NodeId id : cluster.servers()) now.terms[id] = cluster.view(id).term;
  return now;
}

void expect_unchanged(const Cluster& cluster, const Leadership& before, const Description& after) {
  const Leadership now = leadership(cluster);
  for (const NodeId id : cluster.servers()) {
    EXPECT_EQ(number(now.terms.at(id)), number(before.terms.at(id)))
        << name(id) << " changed its term after " << after << cite("4f.1");
  }
  EXPECT_EQ(now.leaders, before.leaders) << "the leader changed after " << after << cite("4a.7");
}

void expect_pre_vote(sim::World& world, Cluster& cluster) {
  const NodeId leader = cluster.wait_for_committing_leader();
  const Leadership before = leadership(cluster);
  world.isolate(cluster.others({leader}).back());
  world.run_for(10 * cluster.config().election_timeout);
  world.heal();
  world.run_for(std::chrono::seconds(1));
  expect_unchanged(cluster, before, "a follower was isolated for ten election timeouts");
}

}  // namespace octet::raft::grader
