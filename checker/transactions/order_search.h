#pragma once

#include "checker/transactions/dependencies.h"

namespace octet::checker {

/// Searches for an order of the open chains of all keys that adds no cycle to `dependencies`,
/// which must be acyclic. Takes about `budget` steps at most.
///
/// The search keeps the transactions in a topological order. Where two chains get in each other's
/// way in that order, it supposes that one comes first. If both ways close a cycle, it takes back
/// the last choice that these cycles depend on, and keeps all others (Ginsberg 1993, "Dynamic
/// backtracking").
Isolation search_version_order(const Transactions& history, const Versions& versions,
                               Dependencies& dependencies, std::uint64_t budget);

}  // namespace octet::checker
