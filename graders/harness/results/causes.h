#pragma once

#include <vector>

#include "graders/harness/results/results.h"

namespace octet::grading {

using Failures = std::vector<const TestResult*>;

/// Groups failures that probably have one cause: they hang or crash at the same place, break the
/// same rule, or have the same message but for its numbers and values.
///
/// `failures` are in the stage's order. The simplest failure of a group comes first, and so does
/// the group with the simplest failure: that of the earliest part, with the shortest run.
std::vector<Failures> group_by_cause(Failures failures);

}  // namespace octet::grading
