#include "tools/shared/lessons/page.h"

#include <algorithm>
#include <optional>
#include <regex>
#include <span>

#include "runtime/read_file.h"
#include "tools/shared/files/files.h"

namespace octet::lab {
namespace {

std::string without_markup(const std::string& text) {
  static const std::regex markup(R"(\[([^\]]*)\]\([^)]*\)|\*\*|<a id=[^>]*></a>)");
  return std::regex_replace(text, markup, "$1");
}

/// Reads a list such as "Echo.Large, 1a.3". Any word that we don't know counts as a test.
HintKeys keys_in(const std::string& list) {
  static const std::regex rule(R"((\d[a-z]\.|L)\d+)");
  HintKeys keys;
  for (const std::string& word : Page(list).find_all("([^, ]+)")) {
    if (word == "step") {
      keys.whole_step = true;
    } else if (word == "unwritten") {
      keys.unwritten = true;
    } else if (std::regex_match(word, rule)) {
      keys.rules.push_back(word);
    } else {
      keys.tests.push_back(word);
    }
  }
  return keys;
}

/// Reads the hint whose summary is the first of `lines`, or returns nullopt if that line is not a
/// hint's summary or the block never ends.
std::optional<StepHint> hint_at(std::span<const Page::Line> lines) {
  static const std::regex summary(R"(<details><summary><b>Hint(?: \d)?:</b> (.*)</summary>)");
  static const std::regex key_list("<!-- for (.*) -->");
  std::smatch found;
  if (!std::regex_match(lines.front().text, found, summary)) return std::nullopt;

  std::string text;
  std::optional<HintKeys> keys;
  for (const Page::Line& line : lines.subspan(1)) {
    if (line.text.starts_with("<details>")) break;
    if (line.text == "</details>") {
      text.erase(text.find_last_not_of('\n') + 1);
      return StepHint{found[1], text + '\n', keys};
    }

    if (std::smatch list; std::regex_match(line.text, list, key_list)) {
      keys = keys_in(list[1]);
      continue;
    }

    if (text.empty() && line.text.empty()) continue;
    text += (line.fence.empty() ? without_markup(line.text) : line.text) + '\n';
  }
  return std::nullopt;
}

}  // namespace

std::string StepHint::nudge() const {
  const std::size_t gap = text.find("\n\n");
  return gap == std::string::npos ? text : text.substr(0, gap + 1);
}

std::string StepHint::advice() const {
  const std::size_t gap = text.find("\n\n");
  return gap == std::string::npos ? "" : text.substr(gap + 2);
}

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

std::string Page::unwrapped() const {
  static const std::regex item_or_row(R"(^ *(- |\d+\. |\|))");
  std::string text;
  bool is_in_paragraph = false;
  for (const Line& line : lines_) {
    const std::size_t indentation = line.text.find_first_not_of(' ');
    const bool is_prose = line.fence.empty() && indentation != std::string::npos;
    if (is_prose && is_in_paragraph && !std::regex_search(line.text, item_or_row)) {
      text.back() = ' ';
      text += line.text.substr(indentation) + '\n';
    } else {
      text += line.text + '\n';
    }
    is_in_paragraph = is_prose;
  }
  return text;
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
  static const std::regex heading(R"(###? Step ([1-9]\d?): (.*))");
  std::vector<Step> steps;
  std::size_t current = 0;
  bool is_list = false;  // inside a "**Tests:**" paragraph
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    const std::string& text = lines_[i].text;
    if (std::smatch found; std::regex_match(text, found, heading)) {
      current = std::min(std::stoul(found[1]) - 1, steps.size());
      if (current == steps.size()) steps.push_back({found[2]});
    }
    if (steps.empty()) continue;

    is_list = text.starts_with("**Tests:**") || (is_list && !text.empty());
    if (is_list) {
      std::ranges::copy(Page(text).find_all(R"(`(\w+\.\w+)`)"),
                        std::back_inserter(steps[current].tests));
    } else if (text.starts_with("<details>")) {
      if (const auto hint = hint_at(std::span(lines_).subspan(i)))
        steps[current].hints.push_back(*hint);
    }
  }
  return steps;
}

std::string Page::rule(const std::string& number) const {
  const std::string definition = item("- **" + number + ' ');
  return definition.empty() ? "" : definition + item("- **" + number + ':');
}

std::string Page::item(const std::string& beginning) const {
  std::string item;
  for (const auto& [text, fence, is_fence] : lines_) {
    if (text.empty() || (item.empty() && !text.starts_with(beginning))) continue;
    if (!item.empty() && !text.starts_with(' ')) break;
    item += text + '\n';
  }
  return without_markup(item);
}

}  // namespace octet::lab
