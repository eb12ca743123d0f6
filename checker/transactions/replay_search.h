#pragma once

#include "checker/transactions/accesses.h"

namespace octet::checker {

/// Runs the transactions in every order until one explains all reads, and remembers the states
/// that led nowhere. It needs no unique values, but its time can be exponential. Takes about
/// `budget` steps at most.
Isolation search_by_replay(const Transactions& history, const std::vector<Accesses>& keys,
                           Level level, std::uint64_t budget);

}  // namespace octet::checker
