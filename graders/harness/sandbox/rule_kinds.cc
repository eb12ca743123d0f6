#include "graders/harness/sandbox/rule_kinds.h"

#include <algorithm>

namespace octet::grading {

FailureKind RuleKinds::kind_of(const Violation& violation) const {
  if (violation.kind) return *violation.kind;
  if (violation.is_timeout) return FailureKind::progress;
  if (violation.rules.empty()) return of_claim;

  if (std::ranges::contains(safety, violation.rule())) return FailureKind::safety;
  return std::ranges::contains(cost, violation.rule()) ? FailureKind::cost : FailureKind::progress;
}

}  // namespace octet::grading
