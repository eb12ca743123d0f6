#include "graders/catalog/entries.h"

#include <fmt/format.h>

#include <stdexcept>

#include "graders/catalog/code_lines.h"

namespace octet::variants {
namespace {

using Kind = EditLine::Kind;

constexpr std::string_view heading_mark = "## ";

EditLine parse_edit_line(const std::string& line, int number) {
  if (line == "...") return {Kind::skip, {}};
  if (line == "-...") return {Kind::cut, {}};
  const std::string text(code_of(line.empty() ? line : line.substr(1)));
  if (line.empty() || line[0] == ' ') return {Kind::keep, text, indentation_of(line)};
  if (line[0] == '-') return {Kind::remove, text, indentation_of(line.substr(1)) + 1};
  if (line[0] == '+') return {Kind::add, line.substr(1)};

  throw std::runtime_error(fmt::format(
      "line {}: each line of a diff must begin with a space, '-', '+' or \"...\"", number));
}

/// Parses one line inside a fenced diff block.
void read_diff(const std::string& line, int number, Entry& entry) {
  if (line == "@@") {
    entry.edits.emplace_back();
  } else {
    EditLine parsed = parse_edit_line(line, number);
    const bool is_blank =
        (parsed.kind == Kind::keep || parsed.kind == Kind::remove) && parsed.text.empty();
    if (!is_blank) entry.edits.back().push_back(std::move(parsed));
  }
}

}  // namespace

Lines Entry::list(std::string_view label) const {
  Lines items;
  bool continues = false;
  for (std::string_view rest : text) {
    if (rest.starts_with(label)) {
      rest.remove_prefix(label.size());
    } else if (!continues) {
      continue;
    }

    continues = rest.ends_with(',');
    for (const std::string& item : split(rest, ',')) {
      if (!trim(item).empty()) items.emplace_back(trim(item));
    }
  }
  return items;
}

CatalogPage parse_page(std::string_view text) {
  CatalogPage page;
  bool is_in_diff = false;
  int number = 0;
  for (const std::string& line : split(text, '\n')) {
    ++number;
    if (is_in_diff) {
      is_in_diff = line != "```";
      if (is_in_diff) read_diff(line, number, page.entries.back());
    } else if (line.starts_with(heading_mark)) {
      page.entries.push_back(
          {.heading = std::string(trim(line.substr(heading_mark.size()))), .line = number});
    } else if (page.entries.empty()) {
      page.introduction.text.emplace_back(trim(line));
    } else if (line == "```diff") {
      is_in_diff = true;
      page.entries.back().edits.emplace_back();
    } else {
      page.entries.back().text.emplace_back(trim(line));
    }
  }
  return page;
}

}  // namespace octet::variants
