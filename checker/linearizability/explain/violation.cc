#include "checker/linearizability/explain/violation.h"

#include <algorithm>

namespace octet::checker {
namespace {

using Verdict = Linearizability::Verdict;

/// Returns the history as it was known at position `last`.
Operations prefix_until(const Operations& operations, std::size_t last) {
  Operations prefix;
  for (Operation each : operations) {
    if (each.called > last) continue;
    if (each.returned > last) each.returned = Operation::never;
    prefix.push_back(each);
  }
  return prefix;
}

std::vector<std::size_t> returns_from(const Operations& operations, std::size_t first) {
  std::vector<std::size_t> returns;
  for (const Operation& each : operations) {
    if (each.is_known() && each.returned >= first) returns.push_back(each.returned);
  }
  std::ranges::sort(returns);
  return returns;
}

}  // namespace

Violation first_violation(const Operations& operations, const Linearizability& found,
                          std::uint64_t budget) {
  const auto returns = returns_from(operations, operations[found.unexplained].returned);
  Violation best{operations, found};

  const auto is_violated = [&](std::size_t position) {
    Operations prefix = prefix_until(operations, returns[position]);
    Linearizability result = check_linearizability(prefix, budget);
    if (result.verdict != Verdict::no) return false;
    best = {std::move(prefix), std::move(result)};
    return true;
  };

  // Extending a prefix can't repair a violation, and the boundary is usually near
  // `found.unexplained`, so we use exponential search followed by bisection.
  std::size_t valid_count = 0;  // number of returns without a violation
  std::size_t step = 1;
  while (valid_count + step <= returns.size() && !is_violated(valid_count + step - 1)) {
    valid_count += step;
    step *= 2;
  }

  for (std::size_t end = std::min(valid_count + step, returns.size()); valid_count + 1 < end;) {
    const std::size_t middle = valid_count + (end - valid_count) / 2;
    if (is_violated(middle - 1)) {
      end = middle;
    } else {
      valid_count = middle;
    }
  }
  return best;
}

}  // namespace octet::checker
