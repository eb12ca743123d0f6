#include "tools/instructor/class/reports/page_data.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace octet::classroom {
namespace {

std::string joined(const std::vector<std::string>& lines) {
  std::string text;
  for (const std::string& line : lines) text += line + '\n';
  return text;
}

nlohmann::json listing(const char* title, const std::string& text) {
  constexpr auto few_lines = 12;
  return {
      {"title", title}, {"text", text}, {"is_long", std::ranges::count(text, '\n') > few_lines}};
}

}  // namespace

std::string points_text(std::optional<double> points) {
  return points ? fmt::to_string(*points) : "";
}

long percent_of(double part, double whole) {
  return std::lround(100 * part / whole);
}

nlohmann::json failure_data(const lab::TestResult& test, const AttemptResults& results) {
  nlohmann::json listings;
  if (!test.steps.empty())
    listings.push_back(listing("The counterexample, step by step", joined(test.steps)));
  if (!test.printed.empty()) listings.push_back(listing("What your code printed", test.printed));

  return {{"test", test.name},
          {"claim", test.claim},
          {"messages", joined(test.messages) + joined(test.trace)},
          {"picture", results.pictures.contains(test.name) ? results.pictures.at(test.name) : ""},
          {"listings", listings}};
}

}  // namespace octet::classroom
