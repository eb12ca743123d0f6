#include "graders/harness/results/causes.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

namespace octet::grading {
namespace {

std::string cause_of(const TestResult& result) {
  const Outcome& outcome = result.outcome;
  if (!outcome.hung_function.empty()) return outcome.hung_function;
  if (!outcome.trace.empty()) return outcome.trace.front();

  // Doing something wrong and not doing it at all are different mistakes, even under one rule.
  if (const std::string rule = outcome.violation.rule(); !rule.empty())
    return outcome.violation.is_timeout ? rule + " timed out" : rule;

  if (!outcome.missing_code.empty()) return outcome.missing_code;

  std::string check = outcome.violation.property + outcome.violation.location;
  if (!check.empty()) return check;
  return outcome.messages.empty() ? result.registered.name() : outcome.messages.front().text;
}

/// Sorts the simulated runs of each part by their length. Other failures keep their places.
void sort_simplest_first(Failures& failures) {
  const auto is_run = [](const TestResult* result) { return result->outcome.events > 0; };
  Failures runs;
  std::ranges::copy_if(failures, std::back_inserter(runs), is_run);
  std::ranges::stable_sort(runs, {}, [](const TestResult* result) {
    return std::pair(result->registered.part, result->outcome.events);
  });

  auto next = runs.begin();
  for (const TestResult*& result : failures) {
    if (is_run(result)) result = *next++;
  }
}

}  // namespace

std::vector<Failures> group_by_cause(Failures failures) {
  sort_simplest_first(failures);
  std::vector<Failures> groups;
  std::map<std::string, std::size_t> positions;
  for (const TestResult* const result : failures) {
    const auto [position, is_new] = positions.try_emplace(cause_of(*result), groups.size());
    if (is_new) groups.emplace_back();
    groups[position->second].push_back(result);
  }
  return groups;
}

}  // namespace octet::grading
