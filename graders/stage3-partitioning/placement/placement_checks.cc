#include "graders/stage3-partitioning/placement/placement_checks.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <set>

#include "graders/harness/graded_test.h"

namespace octet::grading::placing {
namespace {

void expect_empty(const AnyPlacement& placement, const std::string& when) {
  for (const std::string key : {"", "a", "user/7"}) {
    if (const auto owner = placement.owner(key)) {
      fail(fmt::format("without members a key has no owner, but {} the key {} belongs to {}", when,
                       quote_key(key), to_text(*owner)) +
           cite("3a.2"));
    }
    if (const auto list = placement.preference_list(key, 3); !list.empty()) {
      fail(fmt::format("with no members, preference lists must be empty, but {} the list of the "
                       "key {} contains {}",
                       when, quote_key(key), to_text(list)) +
           cite("3a.2"));
    }
  }
}

void expect_members(const AnyPlacement& placement, const std::vector<NodeId>& members,
                    const std::vector<std::string>& keys) {
  for (const std::string& key : keys) {
    const NodeId owner = owner_of(placement, key);
    if (!std::ranges::contains(members, owner)) {
      fail(fmt::format("the key {} must belong to one of {}, but it belongs to {}", quote_key(key),
                       to_text(members), to_text(owner)) +
           cite("3a.2"));
    }
    const std::vector<NodeId> list = placement.preference_list(key, 1);
    if (list != std::vector{owner}) {
      fail(fmt::format("a list of one node must contain the owner, but the key {} belongs to {} "
                       "and its list has {}",
                       quote_key(key), to_text(owner), to_text(list)) +
           cite("3a.5"));
    }
  }
}

/// Checks the list of length `nodes` against `all`, the key's full preference list.
void expect_list(const AnyPlacement& placement, const std::string& key, std::size_t nodes,
                 const std::vector<Member>& members, const std::vector<NodeId>& all) {
  const std::vector<NodeId> list = placement.preference_list(key, nodes);
  const std::string got = fmt::format(
      "with {} members, asking for a preference list of {} nodes for the key {} returns {}",
      members.size(), nodes, quote_key(key), to_text(list));

  if (std::set(list.begin(), list.end()).size() != list.size()) {
    fail("a list must not contain a node twice, but " + got + cite("3a.5"));
  }

  const std::size_t expected = std::min(nodes, members.size());
  if (list.size() != expected) {
    fail(fmt::format("{}, but the list must have length {}; the greatest weight is {}", got,
                     expected, std::ranges::max(members, {}, &Member::weight).weight) +
         cite("3a.5"));
  }

  const bool is_prefix =
      list.size() <= all.size() && std::equal(list.begin(), list.end(), all.begin());
  if (is_prefix) return;
  fail(fmt::format("{}, but it must be a prefix of the full list, {}", got, to_text(all)) +
       cite("3a.5"));
}

/// Randomly adds, removes and reweights nodes, looking up the same key before and after to expose
/// stale caches.
void change_members_at_random(const Kind& kind, HashKind hash, Random& random) {
  const std::vector<std::string> keys = edge_case_keys(random);
  const std::vector<NodeId> ids = random_ids(random, 5);
  std::vector<Member> members = {{ids[0]}};
  const auto placement = make_placement(kind, hash, members);

  for (int round = 0; round < 60; ++round) {
    const std::string& key = keys[random.below(keys.size())];
    lists_of(*placement, {key});  // fills any cache that the solution has
    for (std::uint64_t left = 1 + random.below(2); left > 0; --left) {
      const Member next{ids[1 + random.below(4)], static_cast<std::uint32_t>(1 + random.below(9))};
      std::erase_if(members, [&](const Member& member) { return member.id == next.id; });
      if (random.below(2) == 0) {
        placement->remove(next.id);
      } else {
        placement->add(members.emplace_back(next));
      }
    }

    const Lists changed = lists_of(*placement, {key});
    expect_same(lists_of(*make_placement(kind, hash, members), {key}), changed,
                "after other changes");
  }
}

}  // namespace

void expect_one_owner(const Kind& kind) {
  with_every_hash([&](HashKind hash, Random& random) {
    const std::vector<std::string> keys = edge_case_keys(random);
    for (const std::size_t size : sizes) {
      const auto placement = kind.make(hash);
      expect_empty(*placement, "at first");

      const std::vector<NodeId> ids = random_ids(random, size);
      for (const NodeId id : ids) placement->add({id});
      expect_members(*placement, ids, keys);

      for (const NodeId id : ids) placement->remove(id);
      expect_empty(*placement, "after all were removed");
    }
  });
}

void expect_history_independence(const Kind& kind) {
  with_every_hash([&](HashKind hash, Random& random) {
    const std::vector<std::string> keys = edge_case_keys(random);
    for (const std::size_t size : sizes) {
      std::vector<Member> members = random_members(random, size);
      std::ranges::sort(members, {}, &Member::id);
      const Lists expected = lists_of(*make_placement(kind, hash, members), keys);
      expect_same(expected, lists_of(*make_placement(kind, hash, members), keys), "added again");

      std::ranges::reverse(members);
      expect_same(expected, lists_of(*make_placement(kind, hash, members), keys),
                  "in reverse order");
    }
    change_members_at_random(kind, hash, random);
  });
}

void expect_lists_of_different_nodes(const Kind& kind) {
  with_every_hash([&](HashKind hash, Random& random) {
    const std::vector<std::string> keys = edge_case_keys(random);
    for (const std::size_t size : {4, 1, 2, 3, 5, 7, 70}) {
      // The large cluster and the extreme weights are slow, so we try them with just one hash.
      if (size == 70 && hash != HashKind::usual) continue;
      std::vector<Member> members = random_members(random, size);
      if (size == 2 && hash == HashKind::usual)
        members = {{members[0].id, 1'000}, {members[1].id, 1}};

      const auto placement = make_placement(kind, hash, members);
      for (const auto& [key, all] : lists_of(*placement, keys)) {
        for (const std::size_t nodes : {size, size - 1, std::size_t{0}, std::size_t{1},
                                        std::size_t{2}, size + 1, 10 * size, SIZE_MAX}) {
          expect_list(*placement, key, nodes, members, all);
        }

        for (const Member& member : members) {
          if (std::ranges::contains(all, member.id)) continue;
          fail(fmt::format("a full preference list must contain all {} members, but the list of "
                           "the key {} is {}, which omits {}",
                           size, quote_key(key), to_text(all), to_text(member.id)) +
               cite("3a.5"));
        }
      }
    }
  });
}

Lists lists_of(const AnyPlacement& placement, const std::vector<std::string>& keys) {
  Lists lists;
  for (const std::string& key : keys) {
    constexpr std::size_t more_than_any_cluster = 100;
    lists[key] = placement.preference_list(key, more_than_any_cluster);
    if (lists[key].empty()) {
      fail(fmt::format("every key must have a preference list, but the list of the key {} is empty",
                       quote_key(key)) +
           cite("3a.5"));
    }

    if (const NodeId owner = owner_of(placement, key); owner != lists[key][0]) {
      fail(fmt::format("a list must begin with the owner, but the key {} belongs to {} and its "
                       "list begins with {}",
                       quote_key(key), to_text(owner), to_text(lists[key][0])) +
           cite("3a.5"));
    }
  }
  return lists;
}

void expect_same(const Lists& expected, const Lists& got, const std::string& when) {
  for (const auto& [key, list] : expected) {
    if (got.at(key) == list) continue;
    fail(fmt::format("the same members must give the same lists, but for the key {} they differ",
                     quote_key(key)) +
         cite("3a.1") +
         fmt::format(":\n  added one by one   {}\n  {:<18} {}", to_text(list), when,
                     to_text(got.at(key))));
  }
}

std::unique_ptr<AnyPlacement> make_placement(const Kind& kind, HashKind hash,
                                             const std::vector<Member>& members) {
  auto placement = kind.make(hash);
  for (const Member& member : members) placement->add(member);
  return placement;
}

void with_every_hash(const std::function<void(HashKind, Random&)>& check) {
  using enum HashKind;
  const std::pair<HashKind, std::string> hashes[] = {
      {usual, "the usual hash"},
      {always_0, "a hash that is always 0"},
      {always_greatest, "a hash that is always 2^64 - 1"},
      {four_values, "a hash with four values"},
      {low_byte, "a hash below 256"},
      {highest_bit, "a hash of the highest bit alone"},
      {upper_half, "a hash of the upper 32 bits alone"},
      {near_greatest, "a hash within 16 of 2^64"},
      {length, "the length as a hash"},
      {sum_of_bytes, "the sum of the bytes as a hash"},
      {first_bytes, "the first eight bytes as a hash"},
      {users_behind_all, "a hash that puts users' keys behind all else"},
      {users_before_all, "a hash that puts users' keys before all else"}};

  for (const auto& [hash, name] : hashes) {
    Random random(seed(), "members and keys for " + name);
    try {
      check(hash, random);
    } catch (const Failed& failed) {
      fail(fmt::format("with {}, ", name) + failed.violation);
    }
  }
}

}  // namespace octet::grading::placing
