#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage3-partitioning/placement/placement_cases.h"

/// Checks of the rules that all placements share. Each runs with every hash function and fails the
/// test on the first violation.
namespace octet::grading::placing {

/// Every key has an owner that heads its preference list, unless there are no members (3a.2).
void expect_one_owner(const Kind& kind);

/// Preference lists depend on the current members but not on earlier changes (3a.1).
void expect_history_independence(const Kind& kind);

/// Preference lists have the right length and no duplicates (3a.5).
void expect_lists_of_different_nodes(const Kind& kind);

/// Keys move only to or from the node that was added, removed or reweighted (3a.4).
void expect_no_other_moves(const Kind& kind);

/// Removing a member preserves the order of the rest in every list (3a.5).
void expect_stable_list_order(const Kind& kind);

/// Lists contain all current members as we remove members one by one and add them back (3a.9).
void expect_collisions_harmless(const Kind& kind);

// Helpers.

/// Returns the key's owner, failing the test if there is none.
template <class Placement>
NodeId owner_of(const Placement& placement, const std::string& key) {
  if (const std::optional<NodeId> owner = placement.owner(key)) return *owner;
  fail("every key must have an owner, but the key " + quote_key(key) + " has no owner" +
       cite("3a.2"));
}

using Owners = std::map<std::string, NodeId>;
template <class Placement>
Owners owners_of(const Placement& placement, const std::vector<std::string>& keys) {
  Owners owners;
  for (const std::string& key : keys) owners[key] = owner_of(placement, key);
  return owners;
}

/// Preference lists by key. While collecting them, lists_of() checks that each starts with the
/// owner.
using Lists = std::map<std::string, std::vector<NodeId>>;
Lists lists_of(const AnyPlacement& placement, const std::vector<std::string>& keys);

/// Checks that the lists match. For the failure message, `when` describes how the second placement
/// was built.
void expect_same(const Lists& expected, const Lists& got, const std::string& when);

/// Creates a placement by adding these members in order.
std::unique_ptr<AnyPlacement> make_placement(const Kind& kind, HashKind hash,
                                             const std::vector<Member>& members);

/// Calls `check` with each kind of hash, adding the hash's name to any failure message.
void with_every_hash(const std::function<void(HashKind hash, Random&)>& check);

}  // namespace octet::grading::placing
