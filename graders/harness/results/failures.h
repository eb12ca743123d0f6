#pragma once

#include <vector>

#include "graders/harness/results/causes.h"
#include "graders/harness/results/results.h"

/// Selects the failures that a scorecard reports.
namespace octet::grading {

/// Whether the test failed in the ordinary way. Audit findings don't count, and failed challenges
/// count only if no core part was graded.
bool has_failed(const Results& results, const TestResult& result);

/// Whether a failure belongs to the part's first failing step and should be printed.
bool is_reported(const Results& results, const TestResult& result);

/// Returns the reported failures, apart from those that have stopped at unwritten code.
Failures reported_failures(const Results& results);

/// Groups audit findings by part. We include findings from every lesson step, because they can
/// forfeit all of the part's points.
std::vector<Failures> audit_findings(const Results& results);

}  // namespace octet::grading
