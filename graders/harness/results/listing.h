#pragma once

#include <string>
#include <vector>

#include "graders/harness/results/results.h"

namespace octet::grading {

/// Lists every graded test with part, weight and claim.
std::string listing(const std::vector<RegisteredTest>& tests);

/// Lists what the passing tests have said about their own gaps.
std::string list_remarks(const Results& results);

}  // namespace octet::grading
