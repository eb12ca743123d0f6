#include "graders/harness/results/failures.h"

#include <algorithm>

namespace octet::grading {

bool has_failed(const Results& results, const TestResult& result) {
  const bool has_ended = result.seeds_run > 0 || result.seeds_left == 0;
  return has_ended && !result.passed() && !result.outcome.no_result && !result.has_finding() &&
         !result.is_withdrawn && result.state == PartState::compiled &&
         (results.only_challenges() || !result.registered.part->challenge);
}

bool is_reported(const Results& results, const TestResult& result) {
  const auto is_earlier = [&](const TestResult& other) {
    return other.registered.part == result.registered.part &&
           other.registered.step < result.registered.step && has_failed(results, other);
  };
  return has_failed(results, result) && std::ranges::none_of(results.tests, is_earlier);
}

Failures reported_failures(const Results& results) {
  Failures all;
  for (const TestResult& result : results.tests) {
    if (is_reported(results, result) && result.outcome.missing_code.empty()) all.push_back(&result);
  }
  return all;
}

std::vector<Failures> audit_findings(const Results& results) {
  std::vector<Failures> findings;
  for (const Part& part : results.stage->parts) {
    Failures tests;
    for (const TestResult& result : results.tests) {
      if (result.registered.part == &part && result.has_finding()) tests.push_back(&result);
    }
    std::ranges::stable_partition(tests, [](const TestResult* result) {
      // Tests that failed only the audit come first.
      return result->outcome.violation.property == audited_property;
    });
    if (!tests.empty()) findings.push_back(tests);
  }
  return findings;
}

}  // namespace octet::grading
