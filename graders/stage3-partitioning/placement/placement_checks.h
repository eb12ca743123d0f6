#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage3-partitioning/placement/placement_cases.h"

/// Rules for all placements, checked with every hash. Each function ends the test if a rule is
/// broken.
namespace octet::grading::placing {

/// Each key has one owner, which is first in its list. Without members it has no owner (3a.2).
void expect_one_owner(const Kind& kind);

/// The same members give the same lists, whatever happened before (3a.1).
void expect_history_independence(const Kind& kind);

/// Lists have the right length, and no node twice (3a.5).
void expect_lists_of_different_nodes(const Kind& kind);

/// Only keys of the node that is added, removed or gets another weight move (3a.4).
void expect_no_other_moves(const Kind& kind);

/// When a member is removed, the others keep their order in all lists (3a.5).
void expect_stable_list_order(const Kind& kind);

/// Members are removed one by one and added again. The lists always have all members that are there
/// (3a.9).
void expect_collisions_harmless(const Kind& kind);

// Helpers.

/// The owner of a key, which must have one.
template <class Placement>
NodeId owner_of(const Placement& placement, const std::string& key) {
  if (const std::optional<NodeId> owner = placement.owner(key)) return *owner;
  fail("every key must have an owner, but the key " + quote_key(key) + " has no owner (3a.2)");
}

using Owners = std::map<std::string, NodeId>;
template <class Placement>
Owners owners_of(const Placement& placement, const std::vector<std::string>& keys) {
  Owners owners;
  for (const std::string& key : keys) owners[key] = owner_of(placement, key);
  return owners;
}

/// The preference lists of some keys. No list may be empty, and each must begin with the owner.
using Lists = std::map<std::string, std::vector<NodeId>>;
Lists lists_of(const AnyPlacement& placement, const std::vector<std::string>& keys);

/// `when` says how the second placement got the same members as the first.
void expect_same(const Lists& expected, const Lists& got, const std::string& when);

/// A placement with these members, added in this order.
std::unique_ptr<AnyPlacement> make_placement(const Kind& kind, HashKind hash,
                                             const std::vector<Member>& members);

/// Calls `check` with each kind of hash. A failure names the hash.
void with_every_hash(const std::function<void(HashKind hash, Random&)>& check);

bool contains(const std::vector<NodeId>& ids, NodeId id);

}  // namespace octet::grading::placing
