#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// Breaks lines of UTF-8 text into rows. Every character takes one column.
namespace octet::watch {

std::size_t width_of(std::string_view text);

/// Returns the beginning of the text that fits into these columns.
std::string_view cut(std::string_view text, std::size_t columns);

/// Breaks a line at spaces, keeping its indentation. A path, a command or other `code` stays on one
/// row unless it is wider than the screen, in which case a command continues after a backslash.
std::vector<std::string> fold(std::string_view line, std::size_t columns);

/// Whether a compiler has printed this line to point into the source that it has just quoted.
bool is_caret_line(std::string_view line);

/// Breaks a quoted line of source and the line below it in the same places.
std::vector<std::string> fold_with_caret(std::string_view source, std::string_view caret,
                                         std::size_t columns);

}  // namespace octet::watch
