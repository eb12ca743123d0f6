#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <ranges>
#include <span>

#include "graders/harness/graded_test.h"
#include "graders/stage3-partitioning/placement/placement_checks.h"

namespace octet::grading::placing {
namespace {

/// Checks that keys moved only to `gainer` or away from `loser`.
void expect_moves(const Owners& before, const Owners& after, std::optional<NodeId> gainer,
                  std::optional<NodeId> loser, const std::string& what) {
  for (const auto& [key, owner] : before) {
    const NodeId now = after.at(key);
    if (now == owner || now == gainer || owner == loser) continue;
    fail(fmt::format(
             "when {}, keys may move only to or from that node, but the key {} moves from {} to {}",
             what, quote_key(key), to_text(owner), to_text(now)) +
         cite("3a.4"));
  }
}

/// With a constant hash, all keys get the same list unless the placement uses some other hash
/// function.
void expect_one_list(const Lists& lists) {
  const auto& [first, expected] = *lists.begin();
  for (const auto& [key, list] : lists) {
    if (list == expected) continue;
    fail(fmt::format("all keys must have the same preference list, but the key {} has {}, and the "
                     "key {} has {}; use the given hash function for all keys",
                     quote_key(first), to_text(expected), quote_key(key), to_text(list)) +
         cite("3a.1"));
  }
}

}  // namespace

void expect_no_other_moves(const Kind& kind) {
  with_every_hash([&](HashKind hash, Random& random) {
    const std::vector<std::string> keys = edge_case_keys(random);
    for (const std::size_t size : sizes) {
      std::vector<Member> members = random_members(random, size + 1);
      const Member added = members.back();
      members.pop_back();
      const auto placement = make_placement(kind, hash, members);
      const Owners before = owners_of(*placement, keys);

      placement->add(added);
      const Owners with = owners_of(*placement, keys);
      expect_moves(before, with, /*gainer=*/added.id, /*loser=*/{},
                   to_text(added.id) + " is added");

      placement->add({added.id, added.weight + 3});
      const Owners heavier = owners_of(*placement, keys);
      expect_moves(with, heavier, /*gainer=*/added.id, /*loser=*/{},
                   to_text(added.id) + " gets more weight");

      placement->add(added);
      const Owners lighter = owners_of(*placement, keys);
      expect_moves(heavier, lighter, /*gainer=*/{}, /*loser=*/added.id,
                   to_text(added.id) + " gets less weight");

      const NodeId removed = members[random.below(size)].id;
      placement->remove(removed);
      expect_moves(lighter, owners_of(*placement, keys), /*gainer=*/{}, /*loser=*/removed,
                   to_text(removed) + " is removed");
    }
  });
}

void expect_stable_list_order(const Kind& kind) {
  with_every_hash([&](HashKind hash, Random& random) {
    const std::vector<std::string> keys = edge_case_keys(random);
    for (const std::size_t size : sizes) {
      const std::vector<Member> members = random_members(random, size + 1);
      const auto placement = make_placement(kind, hash, members);
      const Lists before = lists_of(*placement, keys);

      const NodeId removed = members[random.below(members.size())].id;
      placement->remove(removed);
      for (const auto& [key, list] : lists_of(*placement, keys)) {
        std::vector<NodeId> expected = before.at(key);
        std::erase(expected, removed);
        if (list == expected) continue;
        fail(fmt::format("the remaining nodes must keep their order when {} is removed, but the "
                         "preference list of the key {} was {} and is now {}",
                         to_text(removed), quote_key(key), to_text(before.at(key)), to_text(list)) +
             cite("3a.5"));
      }
    }
  });
}

void expect_collisions_harmless(const Kind& kind) {
  with_every_hash([&](HashKind hash, Random& random) {
    const std::vector<std::string> keys = edge_case_keys(random);
    std::vector<Member> members = random_members(random, /*count=*/5);
    const auto placement = make_placement(kind, hash, members);
    const Lists all = lists_of(*placement, keys);
    if (hash == HashKind::always_0 || hash == HashKind::always_greatest) expect_one_list(all);

    for (std::size_t gone = 1; gone < members.size(); ++gone) {
      placement->remove(members[gone - 1].id);
      const std::span left = std::span(members).subspan(gone);
      for (const auto& [key, list] : lists_of(*placement, keys)) {
        const bool are_all_there = std::ranges::all_of(
            left, [&](const Member& member) { return std::ranges::contains(list, member.id); });
        if (are_all_there && list.size() == left.size()) continue;
        fail(fmt::format("the preference list of the key {} must contain all {} remaining members, "
                         "but it is {}",
                         quote_key(key), left.size(), to_text(list)) +
             cite("3a.9"));
      }
    }

    for (const Member& member : std::views::reverse(members)) placement->add(member);
    expect_same(all, lists_of(*placement, keys), "all removed, added");
  });
}

}  // namespace octet::grading::placing
