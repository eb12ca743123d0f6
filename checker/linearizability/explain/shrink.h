#pragma once

#include <cstdint>
#include <deque>
#include <string>

#include "checker/linearizability/explain/violation.h"

namespace octet::checker {

/// A small part of a violation that is still a violation, to show to people.
struct Shrunk {
  Violation violation;
  bool is_finished = true;  // false if the budget ended first; a smaller part may exist
  std::uint64_t visited = 0;
  std::deque<std::string> texts;  // new texts of its operations; the others are in the history
};

/// Removes operations and lets the search decide whether the rest is still a violation (ddmin,
/// Zeller and Hildebrandt 2002). First it removes operations that only read, then those whose
/// effect is never seen, and then appends with their text in all values. Each step keeps a
/// linearizable history linearizable (removals.h), so no step can create a violation.
Shrunk shrink(const Violation& violation, std::uint64_t budget = default_budget);

}  // namespace octet::checker
