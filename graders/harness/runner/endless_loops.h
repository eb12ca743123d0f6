#pragma once

#include <cstddef>
#include <vector>

#include "graders/harness/results/outcome.h"
#include "graders/harness/stage.h"

namespace octet::grading {

/// Decides which tests to postpone for a user who wants just the first failure. An endless loop
/// costs seconds in every test that reaches it, and nodes that never come to rest slow down even
/// the tests that they pass.
///
/// Tests are identified by their position in the run. Only earlier tests of the same part count, so
/// the final decision doesn't depend on the order in which tests finish.
class EndlessLoops {
 public:
  /// Call this once for each test that has finished its requested seeds.
  void record(std::size_t test, const Part* part, const Outcome& outcome);

  bool postpone(std::size_t test, const Part* part) const;

 private:
  struct Loop {
    std::size_t test;
    const Part* part;
    bool has_run_away;
  };

  std::vector<Loop> loops_;
};

}  // namespace octet::grading
