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

/// Returns the size of the terminal behind a descriptor, or nullopt for a file or pipe.
std::optional<Screen> screen_of(int descriptor);

/// Returns the size given by COLUMNS and LINES if both are set, and otherwise the size of the
/// terminal on stdout, or nullopt for a file or pipe.
std::optional<Screen> stdout_screen();

/// Breaks a line into rows after spaces or, in a very long word, after commas. All rows but the
/// first are indented by `indent`. Colors take no room, and any other character takes one column.
std::vector<std::string> wrap_line(std::string line, std::size_t columns, std::size_t indent);

/// Wraps each line, keeping its indentation. Commands and links stay whole so that they can be
/// copied.
std::string wrap_text(std::string_view text, std::size_t columns);

/// Counts the rows that a terminal needs for the text, where it cuts long lines at the last column.
std::size_t count_rows(std::string_view text, std::size_t columns);

/// Prints to stdout, wrapping at the terminal's width or else at 80 columns.
void print_wrapped(std::string_view text);

}  // namespace octet
