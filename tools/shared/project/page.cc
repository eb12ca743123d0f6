#include "tools/shared/project/page.h"

#include <algorithm>
#include <regex>

#include "runtime/read_file.h"
#include "tools/shared/system/files.h"

namespace octet::lab {

Page::Page(std::string text) : text_(std::move(text)) {
  std::string fence;
  for (const std::string& line : lines_of(text_)) {
    const std::string trimmed = line.substr(std::min(line.find_first_not_of(' '), line.size()));
    const bool is_fence = trimmed.starts_with("```");
    const bool closes = is_fence && !fence.empty();
    if (is_fence && !closes) fence = trimmed;
    lines_.push_back({line, fence, is_fence});
    if (closes) fence.clear();
  }
}

Page Page::load(const std::filesystem::path& file) {
  return Page(try_read_file(file).value_or(""));
}

Page Page::section(const std::string& heading) const {
  std::string text;
  bool is_inside = false;
  for (const Line& line : lines_) {
    if (line.fence.empty() && line.text.starts_with("## ")) {
      is_inside = line.text.substr(3) == heading;
    } else if (is_inside) {
      text += line.text + '\n';
    }
  }
  return Page(text);
}

std::vector<std::string> Page::code_blocks(const std::string& language) const {
  std::vector<std::string> blocks;
  bool is_open = false;
  for (const Line& line : lines_) {
    if (line.fence != "```" + language) continue;
    if (line.is_fence) {
      if (!is_open) blocks.emplace_back();
      is_open = !is_open;
    } else {
      blocks.back() += line.text + '\n';
    }
  }
  return blocks;
}

std::vector<std::string> Page::find_all(const std::string& pattern) const {
  const std::regex regex(pattern);
  return {std::sregex_token_iterator(text_.begin(), text_.end(), regex, 1), {}};
}

std::vector<std::string> Page::links() const {
  std::string prose;  // excludes code, where a lambda looks like a link
  for (const Line& line : lines_) prose += line.fence.empty() ? line.text + '\n' : "";
  return Page(prose).find_all(R"(\]\((?![a-z]+:|#)([^)#\s]+)(?:#[^)\s]*)?(?: "[^"]*")?\))");
}

std::vector<std::string> Page::paths() const {
  return find_all(R"(`([\w.-]+(?:/[\w.-]+)+/?)`)");
}

std::vector<Step> Page::steps() const {
  static const std::regex heading(R"(### Step \d+: (.*))");
  std::vector<Step> steps;
  bool is_list = false;  // inside a "**Tests:**" paragraph
  for (const auto& [text, fence, is_fence] : lines_) {
    if (std::smatch found; std::regex_match(text, found, heading)) steps.push_back({found[1]});
    is_list = text.starts_with("**Tests:**") || (is_list && !text.empty());
    if (!is_list || steps.empty()) continue;
    std::ranges::copy(Page(text).find_all(R"(`(\w+\.\w+)`)"),
                      std::back_inserter(steps.back().tests));
  }
  return steps;
}

std::string Page::item(const std::string& beginning) const {
  std::string item;
  for (const auto& [text, fence, is_fence] : lines_) {
    if (text.empty() || (item.empty() && !text.starts_with(beginning))) continue;
    if (!item.empty() && !text.starts_with(' ')) break;
    item += text + '\n';
  }

  static const std::regex markup(R"(\[([^\]]*)\]\([^)]*\)|\*\*)");
  return std::regex_replace(item, markup, "$1");
}

}  // namespace octet::lab
