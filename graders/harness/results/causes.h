#pragma once

#include <vector>

#include "graders/harness/results/results.h"

namespace octet::grading {

using Failures = std::vector<const TestResult*>;

/// Groups failures that probably share a cause, because they hang or crash at the same place, break
/// the same rule in the same way, or fail the same check.
///
/// Given `failures` in stage order, both the groups and their members are sorted simplest first,
/// meaning by earliest part and then by shortest run.
std::vector<Failures> group_by_cause(Failures failures);

}  // namespace octet::grading
