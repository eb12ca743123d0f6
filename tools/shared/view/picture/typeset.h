#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/shared/view/picture/layout.h"

/// Measures, cuts and places text for a picture.
namespace octet::view {

constexpr double label_size = 12;      // the size of the font
constexpr double baseline_offset = 4;  // from the middle of a mark to its label's baseline
constexpr double time_right = 76;      // the right edge of the column of times

/// The width of a text in units of the picture, with one of the wider fonts that a browser may
/// choose.
double width_of(std::string_view text, double size);

/// The text if it fits. Otherwise as much of its beginning as fits, and "…".
std::string ellipsize(std::string_view text, double max, double size);

/// Breaks the text at spaces into lines of at most this width. The last line is cut if necessary.
std::vector<std::string> wrapped(std::string_view text, double max, double size,
                                 std::size_t max_lines);

struct Label {
  Point at;              // the baseline of its first letter, or of its last one if is_left
  bool is_left = false;  // whether it is on the left of its mark
  std::string text;
};

/// Puts a text beside the mark of a row, at the place where arrows disturb it least.
Label label_beside(const Row& row, const std::string& text, const Layout& layout);

}  // namespace octet::view
