#include "runtime/violation.h"

#include <array>
#include <utility>

namespace octet {
namespace {

constexpr std::array failure_kind_names = {"safety", "progress", "cost", "crash"};

/// Returns the rule after this one in its lesson: "4b.4" for "4b.3".
std::string next_rule(const std::string& rule) {
  const std::size_t number = rule.find_last_not_of("0123456789") + 1;
  if (number == rule.size()) return {};
  return rule.substr(0, number) + std::to_string(std::stoi(rule.substr(number)) + 1);
}

/// Lists the rules, shortening three or more consecutive ones to a range like "6f.1 to 6f.3".
std::vector<std::string> with_ranges(const std::vector<std::string>& rules) {
  constexpr std::size_t shortest_range = 3;
  std::vector<std::string> items;
  for (std::size_t begin = 0; begin < rules.size();) {
    std::size_t end = begin + 1;
    while (end < rules.size() && rules[end] == next_rule(rules[end - 1])) ++end;

    if (end - begin < shortest_range) {
      items.push_back(rules[begin]);
      ++begin;
    } else {
      items.push_back(rules[begin] + " to " + rules[end - 1]);
      begin = end;
    }
  }
  return items;
}

}  // namespace

const char* to_string(FailureKind kind) {
  return failure_kind_names.at(static_cast<std::size_t>(kind));
}

std::optional<FailureKind> parse_failure_kind(std::string_view name) {
  for (std::size_t index = 0; index < failure_kind_names.size(); ++index) {
    if (name == failure_kind_names.at(index)) return static_cast<FailureKind>(index);
  }
  return std::nullopt;
}

Citation Citation::see(std::string where) const {
  Citation result = *this;
  result.sources = std::move(where);
  return result;
}

Citation Citation::as(FailureKind half) const {
  Citation result = *this;
  result.kind = half;
  return result;
}

Citation Citation::as_timeout() const {
  Citation result = *this;
  result.is_timeout = true;
  return result;
}

std::string Citation::text() const {
  std::vector<std::string> items = with_ranges(rules);
  // The lesson lists this rule under another kind, so a student would not expect the cap.
  if (kind == FailureKind::safety) items.emplace_back(to_string(*kind));
  if (!sources.empty()) items.push_back(sources);

  std::string list;
  for (const std::string& item : items) list += (list.empty() ? "" : ", ") + item;
  return list.empty() ? "" : " (" + list + ")";
}

Violation operator+(Violation violation, const Citation& citation) {
  violation += citation;
  return violation;
}

Violation::Violation(const Citation& citation)
    : text(citation.text()),
      rules(citation.rules),
      kind(citation.kind),
      is_timeout(citation.is_timeout) {}

bool Violation::is_like(const Violation& other) const {
  if (empty() || other.empty()) return false;
  return property == other.property && location == other.location && rule() == other.rule();
}

Violation& Violation::operator+=(const Violation& more) {
  text += more.text;
  if (rules.empty() && !kind) kind = more.kind;
  is_timeout = is_timeout || more.is_timeout;
  if (property.empty()) property = more.property;
  if (location.empty()) location = more.location;

  rules.insert(rules.end(), more.rules.begin(), more.rules.end());
  witnesses.insert(witnesses.end(), more.witnesses.begin(), more.witnesses.end());
  return *this;
}

Violation operator+(Violation violation, const Violation& more) {
  violation += more;
  return violation;
}

}  // namespace octet
