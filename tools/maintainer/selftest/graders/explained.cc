#include "tools/maintainer/selftest/graders/explained.h"

#include <algorithm>
#include <iterator>
#include <regex>

#include "tools/shared/files/files.h"

namespace octet::selftest {
namespace {

// An entry has the form "- MUTATION: REASON".
constexpr std::string_view entry_bullet = "- ";
constexpr std::string_view reason_separator = ": ";

bool is_about(std::string_view line, std::string_view mutation) {
  return line.starts_with(mutation) && line.substr(mutation.size()).starts_with(reason_separator);
}

}  // namespace

SurvivorAllowlist::SurvivorAllowlist(std::string_view text) {
  for (const std::string& line : lab::lines_of(std::string(text))) {
    if (line.starts_with(entry_bullet)) lines_.push_back(line.substr(entry_bullet.size()));
  }
}

std::string SurvivorAllowlist::reason(std::string_view mutation) const {
  const auto line = std::ranges::find_if(
      lines_, [&](const std::string& each) { return is_about(each, mutation); });
  return line == lines_.end() ? "" : line->substr(mutation.size() + reason_separator.size());
}

bool SurvivorAllowlist::is_harmless(std::string_view mutation) const {
  return !reason(mutation).empty() && !is_known_gap(mutation) && !killing_part(mutation);
}

bool SurvivorAllowlist::is_known_gap(std::string_view mutation) const {
  return reason(mutation).starts_with("Not tested:");
}

std::optional<std::string> SurvivorAllowlist::killing_part(std::string_view mutation) const {
  static const std::regex sentence(R"(Part (\d\w) notices it\.)");
  const std::string text = reason(mutation);
  std::smatch match;
  if (!std::regex_match(text, match, sentence)) return std::nullopt;
  return match.str(1);
}

std::vector<std::string> SurvivorAllowlist::unknown(
    const std::vector<std::string>& mutations) const {
  std::vector<std::string> unknown;
  std::ranges::copy_if(lines_, std::back_inserter(unknown), [&](const std::string& line) {
    return std::ranges::none_of(
        mutations, [&](const std::string& mutation) { return is_about(line, mutation); });
  });
  return unknown;
}

}  // namespace octet::selftest
