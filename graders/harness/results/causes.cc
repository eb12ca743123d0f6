#include "graders/harness/results/causes.h"

#include <algorithm>
#include <cctype>
#include <iterator>
#include <map>
#include <utility>

#include "graders/harness/text.h"

namespace octet::grading {
namespace {

/// Reduces a message to the letters outside quotation marks.
std::string wording(std::string_view text) {
  std::string letters;
  bool is_quoted = false;
  for (std::size_t i = 0; i < text.size(); i += text[i] == '\\' ? 2 : 1) {
    if (text[i] == '"') is_quoted = !is_quoted;
    if (!is_quoted && std::isalpha(static_cast<unsigned char>(text[i])) != 0) letters += text[i];
  }
  return letters;
}

std::string cause_of(const TestResult& result) {
  const Outcome& outcome = result.outcome;
  if (!outcome.hung_function.empty()) return outcome.hung_function;
  if (!outcome.trace.empty()) return outcome.trace.front();
  if (!outcome.violation.rule().empty()) return outcome.violation.rule();

  if (outcome.messages.empty()) return result.registered.name();
  const std::string& message = outcome.messages.front();
  const std::string& property = outcome.violation.property;
  if (property.empty()) return wording(message.substr(0, message.find(location_marker)));
  return property + wording(first_lines(message, 1));  // the other lines list faults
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
