#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "graders/stage3-partitioning/placement/placement_checks.h"

/// Checks how many keys each node has, with the usual hash. The limits are so wide that a correct
/// solution breaks them in less than one of a million runs. The probabilities beside the limits are
/// Chernoff bounds: of n draws, each with probability p, a part q or more (if q > p; or less, if q
/// < p) succeeds with probability below
///
///     B(n, p, q) = exp(-n (q ln(q / p) + (1 - q) ln((1 - q) / (1 - p)))).
///
/// N + 1 random tokens cut a ring into arcs. T of these arcs together are less than a part p of the
/// ring with the probability that T or more of N random points fall into a part p, which is below
/// B(N, p, T / N). The same holds for more than a part p.
namespace octet::grading::placing {

/// The share of each member must be in proportion to its weight, and at most `tolerance` off: 0.2
/// allows 0.8 to 1.2 times that share.
void expect_shares(const Owners& owners, const std::vector<Member>& members, double tolerance);

/// These nodes as members with weight 1.
std::vector<Member> with_equal_weights(const std::vector<NodeId>& ids);

/// Ten random nodes share 20,000 random keys.
void expect_even_shares(const Kind& kind, Random& random, double tolerance);

/// The four nodes get the weights of each row in turn, and share 20,000 random keys.
void expect_weighted_shares(const Kind& kind, const std::vector<NodeId>& ids,
                            const std::vector<std::vector<std::uint32_t>>& weights, Random& random,
                            double tolerance);

/// One node weighs sixty times as much as another. Their ids begin with the same digits.
void expect_shares_with_skewed_weights(const Kind& kind, Random& random);

/// The part of the keys that have another owner must be `low` to `high`.
void expect_moved(const Owners& before, const Owners& after, double low, double high,
                  const std::string& what);

/// A node is added to ten, and then another one is removed. Each time, `low` to `high` times one
/// share of the keys must move.
void expect_one_share_to_move(const Kind& kind, std::size_t key_count, double low, double high);

}  // namespace octet::grading::placing
