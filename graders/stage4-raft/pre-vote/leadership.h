#pragma once

#include <map>
#include <vector>

#include "graders/stage4-raft/cluster.h"
#include "runtime/description.h"

/// Helpers for the tests of pre-vote: a server that only asks changes no terms (dissertation,
/// §9.6).
namespace octet::raft::grader {

Config with_pre_vote();

/// The terms of all servers, and the leaders. They stay the same while the leader reaches a
/// majority.
struct Leadership {
  std::vector<NodeId> leaders;
  std::map<NodeId, Term> terms;
  bool operator==(const Leadership&) const = default;
};
Leadership leadership(const Cluster& cluster);

/// Expects the same terms and leaders as `before`. `after` says what happened in between.
void expect_unchanged(const Cluster& cluster, const Leadership& before, const Description& after);

/// Expects that an isolated follower changes no term when it returns. So a solution without
/// pre-vote passes none of these tests.
void expect_pre_vote(sim::World& world, Cluster& cluster);

}  // namespace octet::raft::grader
