#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// One possible order of the operations up to some moment. An operation in neither list has not
/// been called yet, or makes no difference.
struct Explanation {
  std::vector<std::size_t> order;    // operations that took effect, in this order
  std::vector<std::size_t> pending;  // operations that were called and have not taken effect
};

struct Linearizability {
  enum class Verdict : std::uint8_t { yes, no, undecided };

  Verdict verdict = Verdict::yes;
  std::size_t unexplained = 0;            // if `no`: the operation whose return no order explains
  std::vector<Explanation> explanations;  // if `yes`: one order of all operations. If `no`: up to
                                          // five orders before that return, with different states
  std::uint64_t visited = 0;              // number of states that the search has visited
};

constexpr std::uint64_t default_budget = 10'000'000;

/// Checks whether these operations on one object have an order that agrees with real time and gives
/// each operation its result (Herlihy and Wing 1990). All operations must be of the same kind of
/// object.
///
/// The search (just_in_time.h) visits at most `budget` states, and is undecided after that. It is
/// also undecided if more than 4096 operations are open at a time.
Linearizability check_linearizability(const Operations& operations,
                                      std::uint64_t budget = default_budget);

}  // namespace octet::checker
