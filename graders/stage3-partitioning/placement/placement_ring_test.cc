#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "graders/harness/cost.h"
#include "graders/harness/graded_test.h"
#include "graders/stage3-partitioning/placement/placement_shares.h"

namespace octet::grading::placing {
namespace {

constexpr std::uint32_t few_tokens = 8;  // for tests in which balance doesn't matter

GRADED_TEST(HashRing, EveryKeyHasOneOwner, 2,
            "every key has exactly one owner, even a key after the last token" + cite("3a.2")) {
  expect_one_owner(hash_ring(few_tokens));
  expect_one_owner(hash_ring(/*tokens=*/1));

  Random random(seed(), "keys");
  const auto placement = placement::make_hash_ring(HashKind::usual, 1);
  const std::vector<NodeId> alone = random_ids(random, 1);
  placement->add({alone[0]});
  for (const std::string& key : user_keys(random, 200)) {
    if (placement->owner(key) == alone[0]) continue;
    fail(fmt::format("all keys must belong to {}, which has the only token of the ring, but the "
                     "key {} does not",
                     to_text(alone[0]), quote_key(key)) +
         cite("3a.2"));
  }
}

GRADED_TEST(HashRing, DependsOnlyOnMembers, 2,
            "the same members produce the same ring, regardless of earlier changes" +
                cite("3a.1")) {
  expect_history_independence(hash_ring(few_tokens));
}

/// Logs the imbalance among ids such as 1 and 11, whose tokens collide if named carelessly.
void log_largest_share(Random& random) {
  const auto ring = make_placement(hash_ring(/*tokens=*/200), HashKind::usual,
                                   with_equal_weights({1, 2, 11, 12, 21}));
  std::map<NodeId, int> keys;
  int most = 0;
  for (const std::string& key : user_keys(random, 5'000))
    most = std::max(most, ++keys[owner_of(*ring, key)]);
  log_cost("most_keys", most);
}

GRADED_TEST(HashRing, VirtualNodesBalanceLoad, 2,
            "ten nodes with 1,000 tokens each get nearly equal shares of the keys" + cite("3a.3")) {
  Random random(seed(), "tokens");
  // Chance of a false alarm (placement_shares.h defines B): a node's part of the ring is outside
  // 0.8 to 1.2 times a fair share with probability B(9999, 0.08, 0.1) = 1e-11 plus B(9999, 0.12,
  // 0.1) = 3e-9. If it is inside, the node's key count is outside 0.65 to 1.35 times a fair share
  // with probability B(20000, 0.08, 0.065) = 8e-15 plus B(20000, 0.12, 0.135) = 2e-9. That totals
  // 5e-9 for each of the 30 nodes.
  for (int ring = 0; ring < 3; ++ring)
    expect_even_shares(hash_ring(/*tokens=*/1'000), random, ring_tolerance);
  log_largest_share(random);
}

GRADED_TEST(HashRing, MinimalMovement, 5,
            "adding or removing a node moves that node's share of the keys and nothing else" +
                cite("3a.4")) {
  expect_no_other_moves(hash_ring(few_tokens));

  // Chance of a false alarm: with eleven nodes, a node's part of the ring is outside 0.6 to 1.5
  // times a fair share with probability B(2199, 0.6 / 11, 1 / 11) = 6e-11 plus B(2199, 1.5 / 11, 1
  // / 11) = 5e-10. If it is inside, the node's key count is outside 0.4 to 2 times a fair share
  // with probability B(8000, 0.6 / 11, 0.4 / 11) = 3e-13 plus B(8000, 1.5 / 11, 2 / 11) = 1e-28.
  expect_one_share_to_move(hash_ring(/*tokens=*/200), /*key_count=*/8'000, /*low=*/0.4, /*high=*/2);
}

GRADED_TEST(
    HashRing, ListsHaveDifferentNodes, 2,
    "a preference list contains distinct nodes, which keep their order when one is removed" +
        cite("3a.5")) {
  expect_lists_of_different_nodes(hash_ring(few_tokens));
  expect_lists_of_different_nodes(hash_ring(/*tokens=*/1));
  expect_stable_list_order(hash_ring(few_tokens));
  expect_stable_list_order(hash_ring(/*tokens=*/1));
}

GRADED_TEST(HashRing, SharesFollowWeights, 2,
            "shares are nearly proportional to weights, even after weights change" + cite("3a.6")) {
  Random random(seed(), "weights");
  const std::vector<NodeId> ids = random_ids(random, 4);

  // Because the weights sum to 10, the bounds in VirtualNodesBalanceLoad apply to the lightest
  // node, and heavier nodes are even less likely to exceed the tolerance by chance.
  expect_weighted_shares(hash_ring(/*tokens=*/1'000), ids, {{1, 2, 3, 4}, {4, 3, 2, 1}}, random,
                         ring_tolerance);

  // Large weights give every node at least 1,000 tokens here as well.
  expect_weighted_shares(hash_ring(/*tokens=*/5), ids, {{200, 400, 400, 1'000}}, random,
                         ring_tolerance);

  // The lightest node has 2,000 of 128,000 tokens.
  expect_shares_with_skewed_weights(hash_ring(/*tokens=*/2'000), random);
}

GRADED_TEST(HashRing, TokenCollisions, 2,
            "colliding tokens all stay on the ring as other nodes join and leave" + cite("3a.9")) {
  expect_collisions_harmless(hash_ring(few_tokens));
  expect_collisions_harmless(hash_ring(/*tokens=*/1));
}

}  // namespace
}  // namespace octet::grading::placing
