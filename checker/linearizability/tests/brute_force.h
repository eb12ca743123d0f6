#pragma once

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// Tries every order of at most a dozen operations. Shares no code with the search. It uses the
/// definition of objects in sequential.h, which the search does not.
bool is_linearizable_by_brute_force(const Operations& operations);

/// Whether the operations can take effect in this order, the order agrees with real time, and it
/// contains all operations that returned.
bool is_linearization(const Operations& operations, const std::vector<std::size_t>& order);

}  // namespace octet::checker
