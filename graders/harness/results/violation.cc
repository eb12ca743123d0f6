#include "graders/harness/results/violation.h"

#include <regex>

#include "runtime/contains.h"

namespace octet::grading {

std::string cited_rule(const std::string& text) {
  static const std::regex citation(R"([( ](\d[a-z]\.\d{1,2}|L\d|§[\d.]{1,8})[,)])");
  std::smatch match;
  return std::regex_search(text, match, citation) ? match.str(1) : "";
}

bool cites_safety_rule(const std::string& text, const std::vector<std::string>& safety_rules) {
  const std::string rule = cited_rule(text);
  return contains(safety_rules, rule) || text.find("(" + rule + ", safety)") != std::string::npos;
}

}  // namespace octet::grading
