#include "graders/harness/runner/endless_loops.h"

namespace octet::grading {

void EndlessLoops::record(std::size_t test, const Part* part, const Outcome& outcome) {
  if (outcome.has_hung_handler || outcome.has_run_away)
    loops_.push_back({.test = test, .part = part, .has_run_away = outcome.has_run_away});
}

bool EndlessLoops::postpone(std::size_t test, const Part* part) const {
  // A single hung handler is cheap, and the other tests may never reach it.
  constexpr int enough_hangs = 2;

  int hangs = 0;
  for (const Loop& loop : loops_) {
    if (loop.part != part || loop.test >= test) continue;
    if (loop.has_run_away || ++hangs == enough_hangs) return true;
  }
  return false;
}

}  // namespace octet::grading
