#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "graders/stage5-membership/swim/beliefs.h"
#include "runtime/sim/world.h"

namespace octet::membership::grader {

/// Checks that nobody is declared failed without having had the time to refute (5b.3). A member
/// can learn of a failure without having seen the suspicion, so we look at all views together.
class VerdictChecker {
 public:
  VerdictChecker(const sim::World& world, const SwimConfig& config)
      : world_(world), config_(config) {}

  /// Judges a new entry for `about` in the view of `at`.
  Violation on_entry(NodeId at, NodeId about, const MemberState& state);

 private:
  struct Suspicion {
    NodeId by;
    Duration since{};
    std::uint64_t step = 0;
  };

  const sim::World& world_;
  const SwimConfig& config_;
  std::map<std::pair<NodeId, std::uint64_t>, Suspicion> first_suspicions_;  // by member and number
};

}  // namespace octet::membership::grader
