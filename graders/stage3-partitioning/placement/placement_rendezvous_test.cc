
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage3-partitioning/placement/placement_shares.h"

namespace octet::grading::placing {
namespace {

GRADED_TEST(Rendezvous, DependsOnlyOnMembers, 2,
            "every key has one owner, which depends only on the members and the key" +
                cite("3a.1", "3a.2")) {
  expect_one_owner(rendezvous());
  expect_history_independence(rendezvous());
}

GRADED_TEST(Rendezvous, SharesAreEven, 2,
            "ten nodes get nearly equal shares of the keys" + cite("3a.3")) {
  Random random(seed(), "shares");
  // For each of the twenty nodes, the chance of a false alarm is B(20000, 0.1, 0.085) = 5e-12 plus
  // B(20000, 0.1, 0.115) = 4e-11 (placement_shares.h defines B).
  for (int round = 0; round < 2; ++round) expect_even_shares(rendezvous(), random, score_tolerance);
}

GRADED_TEST(Rendezvous, MinimalMovement, 5,
            "adding or removing a node moves that node's share of the keys and nothing else" +
                cite("3a.4")) {
  expect_no_other_moves(rendezvous());

  // Chance of a false alarm for each of the two changes: B(4000, 1 / 11, 0.65 / 11) = 1e-12 plus
  // B(4000, 1 / 11, 1.4 / 11) = 4e-13.
  expect_one_share_to_move(rendezvous(), /*key_count=*/4'000, /*low=*/0.65, /*high=*/1.4);
}

GRADED_TEST(
    Rendezvous, ListsHaveDifferentNodes, 2,
    "a preference list contains distinct nodes, which keep their order when one is removed" +
        cite("3a.5")) {
  expect_lists_of_different_nodes(rendezvous());
  expect_stable_list_order(rendezvous());
}

GRADED_TEST(Rendezvous, SharesFollowWeights, 2,
            "shares are proportional to weights, even after weights change" + cite("3a.6")) {
  Random random(seed(), "weights");
  const std::vector<NodeId> ids = random_ids(random, 4);
  // The lightest node's share is a tenth, as in SharesAreEven, and heavier nodes are even less
  // likely to exceed the tolerance by chance.
  expect_weighted_shares(rendezvous(), ids, {{1, 2, 3, 4}, {4, 3, 2, 1}, {200, 400, 400, 1'000}},
                         random, score_tolerance);
  expect_shares_with_skewed_weights(rendezvous(), random);
}

GRADED_TEST(
    Rendezvous, TiedScores, 2,
    "nodes with equal scores all stay in the preference lists as other nodes join and leave" +
        cite("3a.9")) {
  expect_collisions_harmless(rendezvous());
}

}  // namespace
}  // namespace octet::grading::placing
