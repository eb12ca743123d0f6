// Part 3a: five ways to assign keys to nodes. Start with this file, followed by
// placement_ring_test.cc, placement_rendezvous_test.cc, placement_jump_test.cc and
// placement_ranges_test.cc. The shared rules are in placement_checks.h, and placement_shares.h
// explains how even the shares have to be.

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage3-partitioning/placement/placement_shares.h"

namespace octet::grading::placing {
namespace {

/// Returns a key that hashes to `number` under HashKind::first_bytes.
std::string key_of(std::uint64_t number) {
  std::string bytes(sizeof(number), '\0');
  std::memcpy(bytes.data(), &number, sizeof(number));
  return bytes;
}

void expect_remainders(const AnyPlacement& placement, std::vector<NodeId> members) {
  std::ranges::sort(members);
  for (const std::uint64_t hash :
       {std::uint64_t{0}, std::uint64_t{1}, std::uint64_t{59}, std::uint64_t{INT32_MAX} + 1,
        std::uint64_t{UINT32_MAX}, std::uint64_t{UINT32_MAX} + 1, 7 * std::uint64_t{UINT32_MAX},
        std::uint64_t{INT64_MAX}, std::uint64_t{INT64_MAX} + 1, UINT64_MAX - 1, UINT64_MAX}) {
    const NodeId expected = members[hash % members.size()];
    const auto owner = placement.owner(key_of(hash));
    if (owner == expected) continue;
    fail(fmt::format("a key with the hash {} must belong to {}, but it belongs to {}", hash,
                     to_text(expected), owner ? to_text(*owner) : "no node") +
         cite("3a.10") +
         fmt::format("\nThe remainder is {}, and the {} members in the order of their IDs are {}.",
                     hash % members.size(), members.size(), to_text(members)));
  }
}

GRADED_TEST(Modulo, TheRemainderDecides, 2,
            "with n members sorted by id, member number hash % n owns the key" + cite("3a.10")) {
  Random random(seed(), "modulo");
  for (const std::size_t size : {1, 2, 3, 4, 5, 7, 60}) {
    std::vector<NodeId> members = random_ids(random, size);
    const auto placement = placement::make_modulo(HashKind::first_bytes);
    for (const NodeId id : members) placement->add({id});
    expect_remainders(*placement, members);

    // Neither a new weight nor leaving and rejoining may change a member's position.
    placement->add({members[size / 2], 3});
    placement->remove(members.back());
    placement->remove(members.back());
    placement->add({members.back(), 1});
    expect_remainders(*placement, members);
  }
}

GRADED_TEST(Modulo, DependsOnlyOnMembers, 1,
            "every key has one owner, which depends only on the members and the key" +
                cite("3a.1", "3a.2")) {
  expect_one_owner(modulo());
  expect_history_independence(modulo());
}

GRADED_TEST(Modulo, ListsHaveDifferentNodes, 1,
            "a preference list starts with the owner and contains no node twice" + cite("3a.5")) {
  expect_lists_of_different_nodes(modulo());
}

GRADED_TEST(Modulo, SharesAreEvenAndNearlyAllMoves, 1,
            "shares are nearly equal, but adding an eleventh member moves 10 out of 11 keys" +
                cite("3a.3", "3a.10")) {
  Random random(seed(), "modulo");
  const std::vector<NodeId> members = random_ids(random, 11);
  const std::vector<std::string> keys = user_keys(random, 20'000);
  const std::vector<Member> ten = with_equal_weights({members.begin(), members.begin() + 10});
  const auto placement = make_placement(modulo(), HashKind::usual, ten);
  const Owners before = owners_of(*placement, keys);

  // Each node's key count is binomial with mean 2,000. By the Chernoff bound, it is off by 20% with
  // probability below 2 exp(-2000 * 0.2^2 / 3) = 6e-12, or below 1e-10 for all ten together.
  expect_shares(before, ten, modulo_tolerance);

  // Since the new member sorts last, a key remains in place when hash % 110 < 10. We expect 1,818
  // such keys out of 20,000, and the chance of being off by 30% is below 2 exp(-1818 * 0.3^2 / 3) =
  // 5e-24.
  placement->add({UINT32_MAX});
  constexpr double staying = 0.3;  // tolerance for the keys that remain in place
  expect_moved(before, owners_of(*placement, keys), 1 - (1 + staying) / 11, 1 - (1 - staying) / 11,
               "an eleventh member with the greatest id is added");
}

}  // namespace
}  // namespace octet::grading::placing
