#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "graders/stage3-partitioning/placement/placement_checks.h"

/// Checks how evenly keys are distributed under the usual hash. The limits are wide enough that a
/// correct solution fails less than once in a million runs, which the tests justify using Chernoff
/// bounds. Given n trials that each succeed with probability p, the chance that the success rate
/// deviates to q or beyond is less than
///
///     B(n, p, q) = exp(-n (q ln(q / p) + (1 - q) ln((1 - q) / (1 - p)))).
///
/// The same bound applies to a ring that N + 1 random tokens divide into arcs. The chance that T
/// arcs cover less than a fraction p of the ring equals the chance that at least T of N random
/// points land in such a fraction, which is below B(N, p, T / N). Covering more than p is
/// symmetric.
namespace octet::grading::placing {

// How far a node's share may deviate from a fair one, as a fraction of it (3a.3).
inline constexpr double ring_tolerance = 0.35;   // with at least 1,000 tokens per node
inline constexpr double score_tolerance = 0.15;  // rendezvous and jump hashing
inline constexpr double modulo_tolerance = 0.2;

/// Checks that shares are proportional to weights. For example, a `tolerance` of 0.2 allows 0.8 to
/// 1.2 times the fair share.
void expect_shares(const Owners& owners, const std::vector<Member>& members, double tolerance);

std::vector<Member> with_equal_weights(const std::vector<NodeId>& ids);

/// Checks the distribution of 20,000 keys over ten random nodes.
void expect_even_shares(const Kind& kind, Random& random, double tolerance);

/// Checks the distribution of 20,000 keys after applying each row of `weights` in turn.
void expect_weighted_shares(const Kind& kind, const std::vector<NodeId>& ids,
                            const std::vector<std::vector<std::uint32_t>>& weights, Random& random,
                            double tolerance);

/// Checks weights that differ by a factor of 60, using ids that are prefixes of each other.
void expect_shares_with_skewed_weights(const Kind& kind, Random& random);

/// Checks that the fraction of keys that changed owners is between `low` and `high`.
void expect_moved(const Owners& before, const Owners& after, double low, double high,
                  const std::string& what);

/// Adds an eleventh node and then removes another, checking that each change moves between `low`
/// and `high` times one node's share.
void expect_one_share_to_move(const Kind& kind, std::size_t key_count, double low, double high);

}  // namespace octet::grading::placing
