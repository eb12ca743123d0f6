#pragma once

#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage4-raft/cluster.h"

/// Checks of recovery and traffic that hold for any workload, after any faults.
namespace octet::raft::grader {

/// Proposes and returns a value from the workload.
std::string propose_drawn(LogCluster& cluster, NodeId at, grading::DrawnWorkload& workload,
                          Random& random);

/// Runs the nemesis on an aged cluster, with drawn commands in place of half of its operations.
void run_with_drawn_commands(World& world, LogCluster& cluster, grading::Nemesis nemesis,
                             grading::DrawnWorkload& workload);

/// Returns a max_bytes with which the log of an aged cluster fits into about ten messages, so that
/// the usual time limits are fair.
std::size_t bytes_for_a_quick_catch_up(const grading::DrawnWorkload& workload);

/// Uses shadow restarts to check that a term, vote or entry that has reached a server's disk stays
/// there for as long as the server has it. A failure cites `rule`.
void check_recovery_throughout(World& world, const Cluster& cluster, const Citation& rule);

/// Checks that messages respect max_bytes (4b.7), until the result is destroyed.
[[nodiscard]] sim::Observation check_message_sizes(World& world, const Cluster& cluster);

// These require that all faults have ended, and that all servers have caught up.

/// Expects the leader to stay in office and to keep sending heartbeats (4a.7). If the log has
/// commands, also expects little other traffic (4b.7).
void expect_a_quiet_cluster(World& world, Cluster& cluster);

/// Expects the leader to commit each command once and at a bounded cost, and a follower to reject
/// or forward a proposal (4b.6 to 4b.8).
void expect_steady_replication(World& world, Cluster& cluster, grading::DrawnWorkload& workload);

/// What goes wrong between the leader and one follower in expect_few_requests().
enum class LinkFault : std::uint8_t { duplicates, lost_replies, slow_replies };

/// Proposes commands that each fill a message, and limits the requests that the follower gets while
/// it fetches them (4b.7). If a duplicate reply starts another chain of requests, for example, the
/// chains multiply with every round trip. The fault isn't healed.
void expect_few_requests(World& world, Cluster& cluster, LinkFault fault, std::uint64_t commands);

/// Crashes the leader, and expects its successor not to resend what the others have (4b.7).
void expect_a_cheap_failover(World& world, Cluster& cluster);

}  // namespace octet::raft::grader
