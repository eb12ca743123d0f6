#pragma once

#include <vector>

#include "graders/stage4-raft/cluster.h"

/// Scenarios for the rules of 4a and 4b, which stage 5 reuses to test Raft with snapshots. Each
/// `expect_...` function runs its own simulations.
namespace octet::raft::grader {

// Elections (basic_elections.cc).

void expect_one_vote_of_each_server();
void expect_the_configured_times();

/// Names the leader of the earliest term, for a test that has found one where none should be.
Description first_leader_of(const Cluster& cluster);

// Replication (basic_replication.cc).

void expect_old_replies_not_to_count();
void expect_duplicates_to_cause_nothing();
void expect_messages_of_max_bytes();
void expect_followers_to_refuse_proposals();

/// Says what has become of a proposal that was rejected this many times.
Description fate_of(const Cluster& cluster, const std::string& command, std::size_t rejections);

/// Returns every NotLeader output that this server has emitted.
std::vector<NotLeader> refusals(const World& world, NodeId id);

}  // namespace octet::raft::grader
