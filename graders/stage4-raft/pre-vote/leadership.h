#pragma once

#include <map>
#include <vector>

#include "graders/stage4-raft/cluster.h"
#include "runtime/text/description.h"

/// Helpers for checking that an unsuccessful pre-vote leaves all terms unchanged (dissertation,
/// §9.6).
namespace octet::raft::grader {

// What a server may write, and send to each peer, during 20 s without a leader (4f.1).
constexpr std::size_t max_records_in_isolation = 5;
constexpr std::uint64_t max_messages_in_isolation = 500;

Config with_pre_vote();

/// Current terms and leaders, which shouldn't change as long as the leader reaches a majority.
struct Leadership {
  std::vector<NodeId> leaders;
  std::map<NodeId, Term> terms;
  bool operator==(const Leadership&) const = default;
};
Leadership leadership(const Cluster& cluster);

/// Expects the same terms and leaders as in `before`. `after` names the fault in the failure
/// message.
void expect_unchanged(const Cluster& cluster, const Leadership& before, const Description& after);

/// Expects a follower to rejoin after isolation without changing any term. We add this check to the
/// tests that a solution without pre-vote would otherwise pass.
void expect_pre_vote(sim::World& world, Cluster& cluster);

}  // namespace octet::raft::grader
