#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>

#include "graders/harness/further_seeds.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage3-partitioning/rebalancing/shard_maps.h"
#include "stage3-partitioning/api/solution.h"

/// Tests of plan(), which decides who owns which slot (3b.6).
namespace octet::rebalancing::grader {
namespace {

using grading::Random;
using slots::plan;

std::size_t owned_by(const SlotMap& map, NodeId id) {
  return static_cast<std::size_t>(std::ranges::count(map.owners, id));
}

std::size_t moved(const SlotMap& from, const SlotMap& to) {
  std::size_t slots = 0;
  for (std::size_t i = 0; i < from.owners.size(); ++i) slots += from.owners[i] != to.owners.at(i);
  return slots;
}

std::string to_string(const std::vector<NodeId>& members) {
  std::string text;
  for (const NodeId id : members) text += fmt::format("{}{}", text.empty() ? "" : ", ", id.value);
  return "{" + text + "}";
}

/// Picks `count` of twelve possible members, in random order.
std::vector<NodeId> random_members(Random& random, std::size_t count) {
  std::vector<NodeId> pool = {21, 4, 9, 37, 2, 50, 13, 1000, 77, 6, 31, 18};
  grading::shuffle(pool, random);
  return first_of(pool, count);
}

/// Returns a map in which `owner` has every slot, with an epoch that doesn't fit in 32 bits.
SlotMap of_one_owner(std::uint32_t partitions, std::uint32_t replicas, NodeId owner) {
  return {.epoch = Epoch{(std::uint64_t{1} << 32) + 7},
          .replicas = replicas,
          .owners = std::vector<NodeId>(std::size_t{partitions} * replicas, owner)};
}

/// Formats the owners of one partition's replicas, such as "[21 4]".
std::string owners_of(const SlotMap& map, std::size_t partition) {
  std::string text;
  for (std::size_t i = 0; i < map.replicas; ++i) {
    text +=
        fmt::format("{}{}", i == 0 ? "" : " ", map.owners.at(partition * map.replicas + i).value);
  }
  return "[" + text + "]";
}

std::string owners_by_partition(const SlotMap& map) {
  std::string text;
  for (std::size_t partition = 0; partition < map.owners.size() / map.replicas; ++partition) {
    text += (partition == 0 ? "" : " ") + owners_of(map, partition);
  }
  return text;
}

/// Says how the map violates equal shares, if it does. Members may differ by at most one, both in
/// total slots and in replicas of each partition.
std::optional<std::string> imbalance(const SlotMap& map, const std::vector<NodeId>& members) {
  for (std::size_t slot = 0; slot < map.owners.size(); ++slot) {
    if (std::ranges::find(members, map.owners[slot]) != members.end()) continue;
    return fmt::format("slot {} must belong to a member, but its owner is {}", slot,
                       map.owners[slot].value);
  }

  const auto share = [&](NodeId id) { return owned_by(map, id); };
  const auto [emptiest, fullest] = std::ranges::minmax(members, {}, share);
  if (share(fullest) > share(emptiest) + 1) {
    return fmt::format(
        "shares must differ by at most one slot, but member {} gets {} and member {} gets {}",
        fullest.value, share(fullest), emptiest.value, share(emptiest));
  }

  for (std::size_t partition = 0; partition < map.owners.size() / map.replicas; ++partition) {
    const auto owners = std::span(map.owners).subspan(partition * map.replicas, map.replicas);
    const auto replicas = [&](NodeId id) { return std::ranges::count(owners, id); };
    const auto [fewest, most] = std::ranges::minmax(members, {}, replicas);
    if (replicas(most) <= replicas(fewest) + 1) continue;
    return fmt::format(
        "replicas must be spread evenly, but partition {} goes to {}, while member {} gets {} of "
        "its replicas",
        partition, owners_of(map, partition), fewest.value, replicas(fewest));
  }
  return std::nullopt;
}

/// Checks the shares in `planned`, which plan() has returned for `now` and `members`.
void expect_equal_shares(const SlotMap& now, const std::vector<NodeId>& members,
                         const SlotMap& planned) {
  ASSERT_EQ(planned.replicas, now.replicas)
      << "a plan must keep the number of replicas" << cite("3b.6");
  ASSERT_EQ(planned.owners.size(), now.owners.size())
      << "a plan must keep the number of slots" << cite("3b.6");

  const std::optional<std::string> problem = imbalance(planned, members);
  ASSERT_TRUE(!problem)
      << *problem << cite("3b.6")
      << fmt::format(
             "\nmembers = {}, replicas = {}; each [...] lists the owners of a partition"
             "\ninput:  {}\nresult: {}",
             to_string(members), now.replicas, owners_by_partition(now),
             owners_by_partition(planned));
}

void expect_same_plan(const SlotMap& now, std::vector<NodeId> members, const SlotMap& planned) {
  std::ranges::reverse(members);
  EXPECT_EQ(plan(now, members), planned) << "the order of members must not matter" << cite("3b.6");
  members.insert(members.begin(), members.back());
  EXPECT_EQ(plan(now, members), planned)
      << "a member that is listed twice counts once" << cite("3b.6");
}

GRADED_TEST(Plan, SharesAreEqual, 3,
            "plan() gives all members equal shares and puts the replicas of a partition on "
            "different members" +
                cite("3b.6")) {
  Random random(grading::seed(), "members");
  for (const std::uint32_t replicas : {1U, 2U, 3U, 5U}) {
    SlotMap map = of_one_owner(/*partitions=*/16 + replicas, replicas, /*owner=*/3);
    for (const std::size_t count : {1U, 4U, 3U, 7U, 2U, 10U, 12U, 1U, 5U, 6U, 4U}) {
      const std::vector<NodeId> members = random_members(random, count);
      const SlotMap next = plan(map, members);
      ASSERT_EQ(number(next.epoch), number(map.epoch) + 1)
          << "a plan must increase the epoch by one" << cite("3b.6");

      expect_equal_shares(map, members, next);
      if (testing::Test::HasFailure()) return;
      expect_same_plan(map, members, next);
      map = next;
    }

    EXPECT_EQ(plan(map, {}), map) << "without members the map must stay as it is" << cite("3b.6");
  }
  for (const SlotMap& map : {of_one_owner(/*partitions=*/2, /*replicas=*/1, /*owner=*/3),
                             of_one_owner(/*partitions=*/100, /*replicas=*/3, /*owner=*/3)}) {
    const std::vector<NodeId> members = {8, 5, 9, 3};
    expect_equal_shares(map, members, plan(map, members));
  }
}

/// Returns the minimum number of moves for one replica: the slots of departed nodes plus each
/// member's excess, assuming that the larger shares go to the members that currently own the most.
std::size_t fewest_moves(const SlotMap& now, const std::vector<NodeId>& members) {
  std::vector<std::size_t> owned;
  std::size_t moves = now.owners.size();
  for (const NodeId id : members) {
    owned.push_back(owned_by(now, id));
    moves -= owned.back();
  }
  std::ranges::sort(owned, std::greater());

  const std::size_t share = now.owners.size() / members.size();
  std::size_t larger = now.owners.size() % members.size();
  for (const std::size_t count : owned) {
    const std::size_t most = share + (larger > 0 ? 1 : 0);
    if (larger > 0) --larger;
    if (count > most) moves += count - most;
  }
  return moves;
}

GRADED_TEST(Plan, FewSlotsMove, 2,
            "when a member joins or leaves, plan() moves as few slots as equal shares allow" +
                cite("3b.6")) {
  Random random(grading::seed(), "members");
  for (const std::uint32_t replicas : {1U, 3U}) {
    std::vector<NodeId> members = random_members(random, 5);
    SlotMap map = plan(of_one_owner(/*partitions=*/64, replicas, members.front()), members);
    for (int round = 0; round < 12; ++round) {
      EXPECT_EQ(moved(map, plan(map, members)), 0U)
          << "no slot may move if the members stay the same" << cite("3b.6");

      const std::vector<NodeId> before = members;
      if (members.size() > 4 && random.below(2) == 0) {
        members.erase(members.begin() + static_cast<std::ptrdiff_t>(random.below(5)));
      } else if (members.size() < 10) {
        members.push_back(NodeId(static_cast<std::uint32_t>(100 + 7 * round)));
      }

      const SlotMap next = plan(map, members);
      expect_equal_shares(map, members, next);
      const std::size_t fewest = fewest_moves(map, members);
      // With several replicas, one slot might have to move to make room for another (3b.6).
      const std::size_t max_moves = replicas == 1 ? fewest : 2 * fewest;
      EXPECT_LE(moved(map, next), max_moves)
          << "too many slots move when members " << to_string(before) << " become "
          << to_string(members) << cite("3b.6");
      map = next;
    }
  }
}

GRADED_TEST(
    Plan, ManyMembersChangeAtOnce, 1,
    "plan() also moves as few slots as possible when several members join and leave at once" +
        cite("3b.6")) {
  Random random(grading::seed(), "members");
  const std::vector<NodeId> members = random_members(random, 6);
  SlotMap uneven = of_one_owner(/*partitions=*/50, /*replicas=*/1, members.front());
  for (NodeId& owner : uneven.owners) owner = random.below(3) == 0 ? members[2] : NodeId(999);

  EXPECT_EQ(moved(uneven, plan(uneven, members)), fewest_moves(uneven, members))
      << "plan() may move a slot only if its owner has left or has more than its share"
      << cite("3b.6");

  for (int round = 0; round < 40; ++round) {
    const std::vector<NodeId> next_members = random_members(random, 1 + random.below(12));
    const SlotMap next = plan(uneven, next_members);
    EXPECT_EQ(moved(uneven, next), fewest_moves(uneven, next_members))
        << "plan() must move the minimum number of slots when members " << to_string(next_members)
        << " take over " << grader::to_string(uneven) << cite("3b.6");
    uneven = next;
  }
}

/// Plans from a random map, whose shares can be equal even though the replicas are badly
/// spread.
void plan_from_any_map(Random& random) {
  const auto up_to = [&](std::uint32_t most) {
    return static_cast<std::uint32_t>(1 + random.below(most));
  };

  const std::vector<NodeId> members = random_members(random, up_to(6));
  const std::vector<NodeId> owners = up_to(2) == 1 ? members : random_members(random, up_to(12));
  const std::uint32_t replicas = up_to(4);
  SlotMap map = of_one_owner(up_to(one_in(random, 20) ? 100 : 6), replicas, /*owner=*/3);
  map.epoch = Epoch{grading::draw_counter(random)};
  for (std::size_t i = 0; i < map.owners.size(); ++i) map.owners[i] = owners[i % owners.size()];
  grading::shuffle(map.owners, random);

  const SlotMap next = plan(map, members);
  ASSERT_EQ(next.owners.size(), map.owners.size())
      << "a plan must keep the number of slots" << cite("3b.6");
  EXPECT_EQ(plan(map, {}), map) << "without members the map must stay as it is" << cite("3b.6");
  EXPECT_TRUE(replicas > 1 || moved(map, next) == fewest_moves(map, members))
      << "plan() must move the minimum number of slots when members " << to_string(members)
      << " take over " << grader::to_string(map) << cite("3b.6");
  expect_equal_shares(map, members, next);
  expect_same_plan(map, members, next);
  EXPECT_EQ(plan(next, members), changed(next, {}))
      << "only the epoch may change if the members stay the same" << cite("3b.6");
}

GRADED_TEST(Plan, RandomWorkloads, 1,
            "plan() balances any map, whatever its size, epoch and owners" + cite("3b.6")) {
  grading::require_further_seeds(4);
  Random random(grading::seed(), "members");
  for (int i = 0; i < 300 && !testing::Test::HasFailure(); ++i) plan_from_any_map(random);
}

}  // namespace
}  // namespace octet::rebalancing::grader
