#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Fits text to a terminal.
namespace octet {

struct Screen {
  std::size_t columns = 80;
  std::size_t rows = 24;
};

/// The size of the terminal on stdout, unless COLUMNS and LINES are both set and override it.
/// Otherwise, a file or a pipe has none.
std::optional<Screen> stdout_screen();

/// Breaks a line into rows after spaces or, in a very long word, after commas. All rows but the
/// first are indented by `indent`. Colors take no room, and any other character takes one column.
std::vector<std::string> wrap_line(std::string line, std::size_t columns, std::size_t indent);

/// Wraps each line, keeping its indentation. Commands and links stay whole so that they can be
/// copied.
std::string wrap_text(std::string_view text, std::size_t columns);

/// Prints a text on stdout, wrapped to the terminal or else to 80 columns.
void print_wrapped(std::string_view text);

}  // namespace octet
