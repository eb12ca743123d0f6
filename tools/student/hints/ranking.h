#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/student/hints/mistakes.h"

namespace octet::hints {

/// Test results for one part of a student's solution, including at least one failure.
struct Evidence {
  /// Maps each failed test to the rules that its failure cites, or else to those of its claim.
  std::map<std::string, std::vector<std::string>> failed;
  std::set<std::string> passed = {};
};

/// Returns up to `max` rules, starting with the one that the failures cite most.
std::vector<std::string> likely_rules(const Evidence& evidence, std::size_t max);

/// Scores from 0 to 1 how closely a mistake matches the solution, based on which tests fail and
/// which rules they cite.
double fit(const Evidence& evidence, const Mistake& mistake);

/// Returns the descriptions of up to `max` mistakes, starting with the closest match.
std::vector<std::string> likely_mistakes(const Evidence& evidence,
                                         const std::vector<Mistake>& mistakes, std::size_t max);

}  // namespace octet::hints
