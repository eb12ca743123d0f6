#include "tools/instructor/release/walkthrough.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <regex>
#include <vector>

#include "tools/shared/project/plain.h"

namespace octet::release {
namespace {

/// Returns the level of the heading on line `i`, in either of Markdown's two styles, or 0.
std::size_t heading_level(const std::vector<lab::Page::Line>& lines, std::size_t i) {
  static const std::regex hashes(R"( {0,3}(#+).*)");
  static const std::regex underline(R"( {0,3}(=+|-+) *)");

  // A section ends even in a code block, because its closing fence may have been forgotten.
  const std::string& text = lines[i].text;
  if (text.starts_with("## ")) return 2;
  if (text.empty() || !lines[i].fence.empty()) return 0;

  if (std::smatch found; std::regex_match(text, found, hashes)) return found.str(1).size();
  return i + 1 < lines.size() && std::regex_match(lines[i + 1].text, underline) ? 2 : 0;
}

std::string introduction(const lab::StageFolder& stage, const std::set<std::string>& solved) {
  std::string text = fmt::format(R"(# Our solution to stage {}

Read each section after your own part passes its tests, with our source files open alongside. Where you chose
differently, your approach may be just as good.

)",
                                 stage.number);

  std::vector<std::string> plain;
  for (const lab::Part& part : stage.compiled_parts()) {
    if (solved.contains(part.id) && has_plain_reference(stage, part)) plain.push_back(part.id);
  }
  if (plain.empty()) return text;
  return text + fmt::format("For {}, read the code in `plain/`, which follows the lessons.\n\n",
                            fmt::join(plain, ", "));
}

}  // namespace

std::string public_walkthrough(const lab::Page& ours, const lab::StageFolder& stage,
                               const std::set<std::string>& solved) {
  static const std::regex section_of_part(R"(## (\d[a-z])\b.*)");
  const std::vector<lab::Part> parts = stage.compiled_parts();
  const auto names_unsolved_part = [&](const std::string& heading) {
    return std::ranges::any_of(parts, [&](const lab::Part& part) {
      const std::regex id("\\b" + part.id + "\\b", std::regex::icase);
      return !solved.contains(part.id) && std::regex_search(heading, id);
    });
  };

  std::string text = introduction(stage, solved);
  bool is_public = false;
  for (std::size_t i = 0; i < ours.lines().size(); ++i) {
    const std::string& line = ours.lines()[i].text;
    const std::size_t level = heading_level(ours.lines(), i);

    if (level > 0 && names_unsolved_part(line)) {
      is_public = false;
    } else if (level == 1 || level == 2) {
      std::smatch found;
      is_public = std::regex_match(line, found, section_of_part) && solved.contains(found[1]);
    }
    if (is_public) text += line + '\n';
  }
  return text;
}

}  // namespace octet::release
