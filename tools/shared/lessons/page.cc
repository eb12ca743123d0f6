#include "tools/shared/lessons/page.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <regex>
#include <span>

#include "runtime/read_file.h"
#include "tools/shared/files/files.h"

namespace octet::lab {
namespace {

using markdown::Kind;
using markdown::Node;

std::vector<std::string> captures(const std::string& text, const std::regex& pattern) {
  return {std::sregex_token_iterator(text.begin(), text.end(), pattern, 1), {}};
}

std::string unindented(const std::string& line) {
  return line.substr(std::min(line.find_first_not_of(' '), line.size()));
}

/// Reads a list such as "Echo.Large, 1a.3". Any word that we don't know counts as a test.
HintKeys keys_in(const std::string& list) {
  static const std::regex key("([^, ]+)");
  static const std::regex rule(R"((\d[a-z]\.|L)\d+)");
  HintKeys keys;
  for (const std::string& word : captures(list, key)) {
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

/// Returns the tests that a paragraph names after the label "**Tests:**".
std::vector<std::string> tests_in(const Node& paragraph) {
  static const std::regex test(R"(\w+\.\w+)");
  std::vector<std::string> tests;
  bool is_list = false;
  for (const Node& node : paragraph.children) {
    is_list |= node.kind == Kind::strong && node.plain_text() == "Tests:";
    if (is_list && node.kind == Kind::code && std::regex_match(node.literal, test)) {
      tests.push_back(node.literal);
    }
  }
  return tests;
}

/// Whether a block follows the text of a step: it is the list of tests, a hint or the link to them.
bool ends_step_text(const Node& block) {
  if (block.kind == Kind::html_block) return block.literal.starts_with("<details>");
  if (block.kind != Kind::paragraph) return block.kind == Kind::heading && block.level <= 3;

  const std::string text = block.plain_text();
  return text.starts_with("Tests:") || text == "Hints";
}

/// Returns the anchor that GitHub gives a heading.
std::string anchor_for(const Node& heading) {
  std::string anchor;
  for (const unsigned char character : heading.plain_text()) {
    if (character == ' ') anchor += '-';
    if (std::isalnum(character) != 0 || character == '-' || character == '_' || character > 0x7f) {
      anchor += static_cast<char>(std::tolower(character));
    }
  }
  return anchor;
}

/// Returns the bold words that begin a list item, or "" if there are none.
std::string title_of_item(const Node& item) {
  if (item.children.empty() || item.children.front().children.empty()) return "";
  const Node& first = item.children.front().children.front();
  return first.kind == Kind::strong ? first.plain_text() : "";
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
  // We hide two kinds of line that would make the parser skip what follows: the start of a comment
  // that a release reveals, and the end of a fold.
  std::string source;
  for (const std::string& line : lines_of(text_)) {
    const bool is_hidden = line == "<!-- students" || line == "</details>";
    source += (is_hidden ? "" : line) + '\n';
    lines_.push_back({line, "", false});
  }
  std::ranges::replace(source, '\r', ' ');  // or else the parser would count more lines than we do
  document_ = markdown::parse(source);

  for (const Node* code : document_.find(Kind::fenced_code)) {
    const std::size_t closing = code->first_line + std::ranges::count(code->literal, '\n') + 1;
    for (std::size_t i = code->first_line; i < std::min(code->end_line, lines_.size()); ++i) {
      lines_[i].fence = "```" + code->argument;
      lines_[i].is_fence = i == code->first_line || i == closing;
    }
  }
}

Page Page::load(const std::filesystem::path& file) {
  return Page(try_read_file(file).value_or(""));
}

std::vector<std::string> Page::headings() const {
  std::vector<std::string> titles;
  for (const Node* heading : document_.find(Kind::heading)) titles.push_back(title_of(*heading));
  return titles;
}

Page Page::section(const std::string& heading) const {
  std::vector<const Node*> headings = document_.find(Kind::heading);
  std::erase_if(headings, [](const Node* each) { return each->level != 2; });

  std::string text;
  for (std::size_t i = 0; i < headings.size(); ++i) {
    if (title_of(*headings[i]) != heading) continue;
    const std::size_t end = i + 1 < headings.size() ? headings[i + 1]->first_line : lines_.size();
    for (std::size_t line = headings[i]->first_line + 1; line < end; ++line) {
      text += lines_[line].text + '\n';
    }
  }
  return Page(text);
}

Passage Page::passage(const std::string& anchor) const {
  const std::vector<const Node*> headings = document_.find(Kind::heading);
  const auto is_wanted = [&](const Node* each) {
    return anchor.empty() || anchor_for(*each) == anchor;
  };
  const auto first = std::ranges::find_if(headings, is_wanted);
  if (first == headings.end()) return {};

  const Node& heading = **first;
  const auto next = std::find_if(first + 1, headings.end(), [&](const Node* each) {
    return !anchor.empty() && each->level <= heading.level;
  });
  const std::size_t end_line = next == headings.end() ? lines_.size() : (*next)->first_line;
  return {heading.plain_text(), heading.first_line, readable_text(heading.first_line, end_line)};
}

std::string Page::unwrapped() const {
  std::vector<bool> is_continuation(lines_.size());
  for (const Node* paragraph : document_.find(Kind::paragraph)) {
    for (std::size_t i = paragraph->first_line + 1; i < paragraph->end_line; ++i) {
      const bool is_table_row = unindented(lines_[i].text).starts_with('|');
      is_continuation[i] = !is_table_row;
    }
  }

  std::string text;
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    if (is_continuation[i]) text.back() = ' ';
    text += (is_continuation[i] ? unindented(lines_[i].text) : lines_[i].text) + '\n';
  }
  return text;
}

std::vector<std::string> Page::code_blocks(const std::string& language) const {
  std::vector<std::string> blocks;
  for (const Node* code : document_.find(Kind::fenced_code)) {
    if (code->argument == language) blocks.push_back(code->literal);
  }
  return blocks;
}

std::vector<std::string> Page::find_all(const std::string& pattern) const {
  return captures(text_, std::regex(pattern));
}

std::vector<std::string> Page::destinations() const {
  std::vector<std::string> all;
  for (const Node* link : document_.find(Kind::link)) all.push_back(link->argument);
  return all;
}

std::vector<std::string> Page::links() const {
  std::vector<std::string> targets;
  for (const std::string& destination : destinations()) {
    const std::string target = destination.substr(0, destination.find('#'));
    if (!target.empty() && !target.contains(':')) targets.push_back(target);
  }
  return targets;
}

std::vector<std::string> Page::paths() const {
  static const std::regex path(R"([\w.-]+(/[\w.-]+)+/?)");
  std::vector<std::string> found;
  for (const Node* code : document_.find(Kind::code)) {
    if (std::regex_match(code->literal, path)) found.push_back(code->literal);
  }
  return found;
}

std::vector<Step> Page::steps() const {
  static const std::regex step_title(R"(Step ([1-9]\d?): (.*))");
  std::vector<Step> steps;
  std::size_t current = 0;

  for (const Node& block : document_.children) {
    const std::string title = block.level == 2 || block.level == 3 ? title_of(block) : "";
    if (std::smatch found; std::regex_match(title, found, step_title)) {
      current = std::min(std::stoul(found[1]) - 1, steps.size());
      if (current == steps.size()) steps.push_back(step_at(block, found[2]));
    }
    if (steps.empty()) continue;

    if (block.kind == Kind::paragraph) {
      std::ranges::copy(tests_in(block), std::back_inserter(steps[current].tests));
    } else if (block.kind == Kind::html_block) {
      if (const auto hint = hint_at(block.first_line)) steps[current].hints.push_back(*hint);
    }
  }
  return steps;
}

std::string Page::rule(const std::string& number) const {
  const std::string definition = item_titled(number + ' ');
  return definition.empty() ? "" : definition + item_titled(number + ':');
}

std::vector<std::string> Page::item_titles() const {
  std::vector<std::string> titles;
  for (const Node* item : document_.find(Kind::item)) titles.push_back(title_of_item(*item));
  std::erase(titles, "");
  return titles;
}

std::string Page::first_reading() const {
  const Page reading = section("Reading");
  const std::vector<const Node*> items = reading.document_.find(Kind::item);
  return items.empty() ? "" : reading.plain_item(*items.front());
}

/// Reads the text that follows a step's `heading`, which must be one of the document's children.
Step Page::step_at(const Node& heading, const std::string& title) const {
  const std::span<const Node> rest(&heading + 1, std::to_address(document_.children.end()));
  const auto end = std::ranges::find_if(rest, ends_step_text);

  Step step{.title = title};
  step.text =
      readable_text(heading.first_line + 1, end == rest.end() ? lines_.size() : end->first_line);
  for (const Node& block : std::span(rest.begin(), end)) {
    for (const Node* link : block.find(Kind::link)) step.links.push_back(link->argument);
  }
  return step;
}

/// Returns the title as it is written, since the name of a mutant can look like markup.
std::string Page::title_of(const Node& heading) const {
  const std::string& line = lines_[heading.first_line].text;
  return line.substr(std::min(line.find_first_not_of("# "), line.size()));
}

/// Returns these lines as they are, except that paragraphs lose their links and bold type.
std::string Page::plain_text(std::size_t first_line, std::size_t end_line) const {
  std::string text;
  std::size_t next = first_line;
  const auto copy_until = [&](std::size_t end) {
    for (; next < std::min(end, lines_.size()); ++next) text += lines_[next].text + '\n';
  };

  for (const Node* paragraph : document_.find(Kind::paragraph)) {
    if (paragraph->first_line < first_line || paragraph->end_line > end_line) continue;
    copy_until(paragraph->first_line);

    std::string margin = lines_[next].text.substr(0, paragraph->first_column);  // such as "- "
    if (lines_[next].text.starts_with("![")) text += "Figure: ";
    for (const std::string& line : lines_of(paragraph->plain_text())) {
      text += margin + line + '\n';
      margin.assign(margin.size(), ' ');
    }
    next = paragraph->end_line;
  }

  copy_until(end_line);
  return text;
}

/// Returns these lines in the form of a Passage. Code is indented instead of fenced.
std::string Page::readable_text(std::size_t first_line, std::size_t end_line) const {
  static const std::regex markup("<!--.*-->|</?(details|summary|b)>");

  const Page unwrapped(Page(plain_text(first_line, end_line)).unwrapped());
  std::string text;
  for (const Line& line : unwrapped.lines()) {
    const bool is_table_rule = line.fence.empty() && line.text.starts_with("|---");
    if (line.is_fence || is_table_rule || (text.empty() && line.text.empty())) continue;
    if (!line.fence.empty()) {
      text += "  " + line.text + '\n';
    } else {
      text +=
          (line.text.contains('<') ? std::regex_replace(line.text, markup, "") : line.text) + '\n';
    }
  }
  return text.substr(0, text.find_last_not_of('\n') + 2);
}

std::string Page::plain_item(const Node& item) const {
  std::string text;
  for (const std::string& line : lines_of(plain_text(item.first_line, item.end_line))) {
    if (!line.empty()) text += line + '\n';
  }
  return text;
}

std::string Page::item_titled(const std::string& beginning) const {
  for (const Node* item : document_.find(Kind::item)) {
    if (title_of_item(*item).starts_with(beginning)) return plain_item(*item);
  }
  return "";
}

/// Reads the hint that begins on this line, or returns nullopt if the line is not a hint's summary
/// or the hint never ends. Markdown treats these tags as opaque HTML.
std::optional<StepHint> Page::hint_at(std::size_t first_line) const {
  static const std::regex summary(R"(<details><summary><b>Hint(?: \d)?:</b> (.*)</summary>)");
  static const std::regex key_list("<!-- for (.*) -->");
  std::smatch found;
  if (!std::regex_match(lines_[first_line].text, found, summary)) return std::nullopt;
  StepHint hint{found[1]};

  std::size_t begin = first_line + 1;
  for (; begin < lines_.size(); ++begin) {
    if (std::regex_match(lines_[begin].text, found, key_list)) {
      hint.keys = keys_in(found[1]);
    } else if (!lines_[begin].text.empty()) {
      break;
    }
  }

  for (std::size_t end = begin; end < lines_.size(); ++end) {
    if (lines_[end].text.starts_with("<details>")) break;
    if (lines_[end].text != "</details>") continue;

    const std::string text = plain_text(begin, end);
    hint.text = text.substr(0, text.find_last_not_of('\n') + 1) + '\n';
    return hint;
  }
  return std::nullopt;
}

}  // namespace octet::lab
