#pragma once

#include "checker/transactions/dependencies.h"

namespace octet::checker {

/// A shortcut for a history that is one client's log after the other, so that its times mislead the
/// search. Most databases keep the order of each client's transactions, the session order (Terry et
/// al. 1994). Returns true if about `budget` steps find a valid order that keeps it, too. False
/// proves nothing.
bool holds_in_session_order(const Transactions& history, const Versions& versions,
                            const Dependencies& dependencies, std::uint64_t budget);

}  // namespace octet::checker
