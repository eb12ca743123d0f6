#pragma once

#include <cstdint>

#include "checker/linearizability/linearizability.h"

namespace octet::checker {

/// The beginning of a history that is not linearizable, up to the first return that the operations
/// before it do not explain. Operations that return later have an unknown outcome in it.
struct Violation {
  Operations operations;
  Linearizability found;  // of these operations
};

/// Finds the first return that the operations before it do not explain. The result of the search,
/// `found`, may name an earlier return, because the search knows the future. Each attempt visits at
/// most `budget` states. If they are not enough, this keeps the return that the search has found.
Violation first_violation(const Operations& operations, const Linearizability& found,
                          std::uint64_t budget = default_budget);

}  // namespace octet::checker
