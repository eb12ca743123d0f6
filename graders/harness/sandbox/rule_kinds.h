#pragma once

#include <string>
#include <vector>

#include "runtime/violation.h"

namespace octet::grading {

/// Tells which kind of failure it is to violate each rule in one test, as its part has declared
/// (cmake/part.cmake). Any rule that isn't listed demands progress.
struct RuleKinds {
  std::vector<std::string> safety = {};
  std::vector<std::string> cost = {};
  FailureKind of_claim = FailureKind::progress;  // for a failure that cites no rule

  /// Returns the kind that the check has given, or else that of the violated rule. A timeout never
  /// violates safety, since the right result might still have come.
  FailureKind kind_of(const Violation& violation) const;
};

/// Whether a failure of this kind caps the part's score. A crash does because it could hide a
/// violation of safety.
inline bool does_harm(FailureKind kind) {
  return kind == FailureKind::safety || kind == FailureKind::crash;
}

}  // namespace octet::grading
