#pragma once

#include <string>
#include <vector>

#include "tools/maintainer/selftest/graders/verdict.h"

/// A general test generates its scenarios, whereas a directed test plays one that we wrote with a
/// mistake in mind. The share of mutants that general tests catch therefore estimates how a grader
/// does on mistakes that we haven't thought of.
namespace octet::selftest {

/// Recognizes a general test by its name (docs/maintain/mutants.md).
bool is_general(const std::string& test);

/// Lists the mutants that failed no test, followed by the share that was caught in each part.
std::string caught_shares(const std::vector<GradedSolution>& mutants);

}  // namespace octet::selftest
