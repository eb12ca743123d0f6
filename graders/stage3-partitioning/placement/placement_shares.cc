#include "graders/stage3-partitioning/placement/placement_shares.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace octet::grading::placing {

void expect_shares(const Owners& owners, const std::vector<Member>& members, double tolerance) {
  std::map<NodeId, double> counts;
  for (const auto& [key, owner] : owners) ++counts[owner];
  double all_weights = 0;
  for (const Member& member : members) all_weights += member.weight;

  for (const auto& [id, weight] : members) {
    const double fair = static_cast<double>(owners.size()) * weight / all_weights;
    const double low = (1 - tolerance) * fair;
    const double high = (1 + tolerance) * fair;
    if (counts[id] >= low && counts[id] <= high) continue;
    fail(fmt::format(
             "{} must own about {:.0f} of {} keys (between {:.0f} and {:.0f}), but it owns {:.0f}",
             to_text(id), fair, owners.size(), low, high, counts[id]) +
         cite("3a.3", "3a.6"));
  }
}

std::vector<Member> with_equal_weights(const std::vector<NodeId>& ids) {
  std::vector<Member> members;
  for (const NodeId id : ids) members.push_back({id});
  return members;
}

void expect_even_shares(const Kind& kind, Random& random, double tolerance) {
  const std::vector<Member> members = with_equal_weights(random_ids(random, 10));
  const auto placement = make_placement(kind, HashKind::usual, members);
  expect_shares(owners_of(*placement, user_keys(random, 20'000)), members, tolerance);
}

void expect_weighted_shares(const Kind& kind, const std::vector<NodeId>& ids,
                            const std::vector<std::vector<std::uint32_t>>& weights, Random& random,
                            double tolerance) {
  const std::vector<std::string> keys = user_keys(random, 20'000);
  const auto placement = kind.make(HashKind::usual);
  for (const std::vector<std::uint32_t>& row : weights) {
    log_step(fmt::format("the weights are {}", fmt::join(row, ", ")));
    std::vector<Member> members;
    for (std::size_t i = 0; i < ids.size(); ++i) members.push_back({ids[i], row[i]});
    for (const Member& member : members) placement->add(member);
    expect_shares(owners_of(*placement, keys), members, tolerance);
  }
}

void expect_shares_with_skewed_weights(const Kind& kind, Random& random) {
  log_step("nodes 11, 111 and 1 have the weights 1, 3 and 60");
  // The lightest node expects about 780 keys, and falls 25% short with probability
  // B(50000, 1 / 64, 0.75 / 64) = 2e-12.
  const std::vector<Member> members = {
      {.id = 11, .weight = 1}, {.id = 111, .weight = 3}, {.id = 1, .weight = 60}};
  const auto placement = make_placement(kind, HashKind::usual, members);
  expect_shares(owners_of(*placement, user_keys(random, 50'000)), members, ring_tolerance);
}

void expect_moved(const Owners& before, const Owners& after, double low, double high,
                  const std::string& what) {
  double moved = 0;
  for (const auto& [key, owner] : before) moved += after.at(key) != owner ? 1 : 0;
  moved /= static_cast<double>(before.size());
  if (moved >= low && moved <= high) return;
  fail(fmt::format("{:.1f} % to {:.1f} % of the keys must move when {}, but {:.1f} % do", 100 * low,
                   100 * high, what, 100 * moved) +
       cite("3a.4"));
}

void expect_one_share_to_move(const Kind& kind, std::size_t key_count, double low, double high) {
  Random random(seed(), "moved");
  const std::vector<NodeId> ids = random_ids(random, 11);
  const std::vector<std::string> keys = user_keys(random, key_count);
  const auto placement =
      make_placement(kind, HashKind::usual, with_equal_weights({ids.begin(), ids.end() - 1}));
  const Owners of_ten = owners_of(*placement, keys);

  placement->add({ids.back()});
  const Owners of_eleven = owners_of(*placement, keys);
  expect_moved(of_ten, of_eleven, low / 11, high / 11, "an eleventh node is added");

  placement->remove(ids.front());
  expect_moved(of_eleven, owners_of(*placement, keys), low / 11, high / 11,
               "one node of eleven is removed");
}

}  // namespace octet::grading::placing
