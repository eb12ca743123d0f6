#pragma once

#include "checker/linearizability/history.h"
#include "checker/linearizability/linearizability.h"

namespace octet::checker {

struct CheckedHistory {
  Linearizability::Verdict verdict = Linearizability::Verdict::yes;
  std::string object;     // the first object that is not linearizable or is undecided, if any
  Linearizability found;  // the result for that object
  std::uint64_t visited = 0;
};

/// Checks each object with `budget` states, up to the first one that is not linearizable. If there
/// is none, a single undecided object makes the result undecided.
CheckedHistory check_history(const History& history, std::uint64_t budget = default_budget);

}  // namespace octet::checker
