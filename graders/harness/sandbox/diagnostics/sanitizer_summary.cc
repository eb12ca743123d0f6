#include "graders/harness/sandbox/diagnostics/sanitizer_summary.h"

#include <fmt/format.h>

#include <regex>
#include <sstream>
#include <string_view>

namespace octet::grading {
namespace {

/// Returns what the stack below this line did with the memory, or "" if no stack begins here.
std::string_view role_of_stack(const std::string& line) {
  if (line.starts_with("freed by thread")) return "freed";
  if (line.find("allocated by thread") != line.npos) return "allocated";
  if (line.find("is located in stack of thread") != line.npos) return "a local of the function";
  return {};
}

}  // namespace

std::string summarize_sanitizer_report(const std::string& text) {
  static const std::regex headline(R"(ERROR: AddressSanitizer: (?:attempting )?([\w-]{1,60}))");
  static const std::regex undefined_behavior(R"((runtime error: [^\n]{1,200})\n?)");
  static const std::regex own_line(
      R"(stage\d-[\w-]{1,40}/(?:starter|reference|drill)/[\w./-]{1,200}:\d{1,6})");

  std::smatch found;
  const bool is_known = std::regex_search(text, found, headline) ||
                        std::regex_search(text, found, undefined_behavior);
  if (!is_known) return {};
  const std::string kind = found[1];

  // Each stack contributes its innermost frame in the solution.
  std::string places;
  std::string_view role = "used";
  std::istringstream lines(found.suffix());
  for (std::string line; std::getline(lines, line) && !line.starts_with("SUMMARY");) {
    if (line.empty()) role = {};
    if (!role_of_stack(line).empty()) role = role_of_stack(line);
    if (role.empty() || !std::regex_search(line, found, own_line)) continue;

    places += fmt::format("\n  {} at {}", role, found.str());
    role = {};
  }
  return places.empty() ? "" : kind + places;
}

}  // namespace octet::grading
