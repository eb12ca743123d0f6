#include "tools/student/watch/fold.h"

#include <algorithm>

namespace octet::watch {
namespace {

constexpr std::size_t npos = std::string_view::npos;
constexpr std::size_t min_row_columns = 12;

bool begins_character(char byte) {
  return (byte & 0xc0) != 0x80;
}

/// The later rows of a list item or of a labeled line begin below its text.
std::size_t hanging_indent(std::string_view line) {
  const std::size_t margin = std::min(line.find_first_not_of(' '), line.size());
  for (const std::string_view label : {"- ", "* ", "edit  ", "read  "}) {
    if (line.substr(margin).starts_with(label)) return margin + label.size();
  }
  return margin;
}

/// Pseudocode aligns its columns with wide gaps, which we can narrow to avoid a break.
std::string with_narrower_gap(std::string line, std::size_t columns) {
  const std::size_t excess = width_of(line) - std::min(width_of(line), columns);
  const std::size_t gap = line.find(std::string(excess + 2, ' '), line.find_first_not_of(' '));
  if (gap != npos) line.erase(gap, excess);
  return line;
}

/// Returns where the code or command begins that a break at `space` would divide, or else npos. A
/// command outside backticks lasts until the end of its line.
std::size_t unbreakable_around(std::string_view line, std::size_t space) {
  const std::string_view before = line.substr(0, space);
  const bool is_in_code = std::ranges::count(before, '`') % 2 == 1 && line.find('`', space) != npos;

  std::size_t begin = is_in_code ? before.rfind('`') : line.rfind("./lab ", space);
  if (!is_in_code && begin != npos && before.find('`', begin) != npos) begin = npos;
  return begin == npos ? npos : line.rfind(' ', begin) + 1;
}

}  // namespace

std::size_t width_of(std::string_view text) {
  return std::ranges::count_if(text, begins_character);
}

std::string_view cut(std::string_view text, std::size_t columns) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (begins_character(text[at]) && columns-- == 0) return text.substr(0, at);
  }
  return text;
}

std::vector<std::string> fold(std::string_view line, std::size_t columns) {
  columns = std::max(columns, min_row_columns);
  const std::size_t indent = std::min(hanging_indent(line), columns / 3);
  std::string rest =
      with_narrower_gap(std::string(line.substr(0, line.find_last_not_of(' ') + 1)), columns);

  std::vector<std::string> rows;
  bool is_in_command = false;
  while (cut(rest, columns).size() < rest.size()) {
    const std::size_t margin = rest.find_first_not_of(' ');
    std::size_t end = rest.rfind(' ', cut(rest, columns).size());

    const std::size_t whole = end == npos ? npos : unbreakable_around(rest, end);
    if (whole != npos && whole > margin) {
      end = whole - 1;
    } else if (is_in_command || rest.compare(margin, 6, "./lab ") == 0) {
      is_in_command = true;
      end = rest.rfind(' ', cut(rest, columns - 2).size());
    }

    // A long path may still fit without its indentation.
    const bool has_space = end != npos && end > margin;
    if (!has_space && margin > 0) {
      rest.erase(0, margin);
      continue;
    }

    if (!has_space) end = cut(rest, columns).size();
    const std::string row = rest.substr(0, rest.find_last_not_of(' ', end - 1) + 1);
    rows.push_back(is_in_command && has_space ? row + " \\" : row);
    rest.replace(0, rest.find_first_not_of(' ', end), has_space ? indent : 0, ' ');
  }

  rows.push_back(rest);
  return rows;
}

bool is_caret_line(std::string_view line) {
  const std::size_t bar = line.find_first_not_of(' ');
  return bar != npos && bar > 0 && line[bar] == '|' &&
         line.find_first_not_of(" ^~", bar + 1) == npos;
}

std::vector<std::string> fold_with_caret(std::string_view source, std::string_view caret,
                                         std::size_t columns) {
  const std::string gutter(cut(caret, std::min(caret.find('|') + 2, columns / 2)));
  std::string margin(cut(source, gutter.size()));
  source.remove_prefix(margin.size());
  caret.remove_prefix(gutter.size());

  std::vector<std::string> rows;
  while (!source.empty() || !caret.empty()) {
    const std::string_view code = cut(source, columns - gutter.size());
    const std::string_view marks = cut(caret, columns - gutter.size());
    rows.push_back(margin + std::string(code));
    if (marks.find_first_not_of(' ') != npos) rows.push_back(gutter + std::string(marks));

    source.remove_prefix(code.size());
    caret.remove_prefix(marks.size());
    margin = gutter;
  }
  return rows;
}

}  // namespace octet::watch
