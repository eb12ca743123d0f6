#include "graders/harness/results/listing.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace octet::grading {

std::string listing(const std::vector<RegisteredTest>& tests) {
  std::size_t width = 0;
  for (const RegisteredTest& registered : tests) width = std::max(width, registered.name().size());

  std::string text;
  for (const RegisteredTest& registered : tests) {
    text += fmt::format("{:3} {:3}  {:{}}  {}{}\n", registered.part->id, registered.test.weight,
                        registered.name(), width, registered.is_safety_test() ? "[safety] " : "",
                        registered.test.claim.text);
  }
  return text;
}

std::string list_remarks(const Results& results) {
  std::string text;
  for (const TestResult& result : results.tests) {
    if (!result.passed()) continue;

    std::istringstream lines(result.outcome.remarks);
    for (std::string line; std::getline(lines, line);)
      text += fmt::format("{}: {}\n", result.registered.name(), line);
  }
  return text.empty() ? "" : "\n" + text;
}

}  // namespace octet::grading
