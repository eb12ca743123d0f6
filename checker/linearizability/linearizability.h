#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// One valid linearization of a prefix of the history. Operations in neither list haven't been
/// called yet or are irrelevant.
struct Explanation {
  std::vector<std::size_t> order;    // operations that took effect, in this order
  std::vector<std::size_t> pending;  // operations that were called and have not taken effect
};

struct Linearizability {
  enum class Verdict : std::uint8_t { yes, no, undecided };

  Verdict verdict = Verdict::yes;
  std::size_t unexplained = 0;  // if `no`: the operation at whose return the search failed
  /// If `yes`, one complete order. If `no`, up to five orders leading to the failed return, each
  /// with a different state.
  std::vector<Explanation> explanations;
  std::uint64_t visited = 0;  // number of states that the search has visited
};

constexpr std::uint64_t default_budget = 10'000'000;

/// Checks whether the operations on one object can be ordered so as to respect real time and
/// produce the observed results (Herlihy and Wing 1990). All operations must belong to the same
/// Model.
///
/// The verdict is `undecided` if the search (just_in_time.h) exceeds `budget` states or more than
/// 4096 operations are pending at the same time.
Linearizability check_linearizability(const Operations& operations,
                                      std::uint64_t budget = default_budget);

/// A sequential specification of the caller's own, whose states are strings.
struct CustomModel {
  std::string initial_state;
  /// Returns the state after the operation with this index, or nullopt if the operation would have
  /// returned something else.
  std::function<std::optional<std::string>(const std::string& state, std::size_t operation)> apply;
};

/// Checks against `model` instead of one of ours. Every operation must have the kind `cas`. Those
/// with the same argument and result count as interchangeable.
Linearizability check_linearizability(const Operations& operations, const CustomModel& model,
                                      std::uint64_t budget = default_budget);

}  // namespace octet::checker
