#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "viewer/picture/layout.h"

/// Measures, truncates and positions text in pictures.
namespace octet::view {

constexpr double label_size = 12;      // font size
constexpr double baseline_offset = 4;  // from the middle of a mark to its label's baseline
constexpr double time_right = 76;      // right edge of the time column
constexpr double bold_factor = 1.12;   // the width of bold text, relative to normal text

/// Estimates the width of text in SVG units, assuming one of the wider fonts that browsers use.
double width_of(std::string_view text, double size);

/// Truncates the text with "…" if it is wider than `max`.
std::string ellipsize(std::string_view text, double max, double size);

/// Wraps text at spaces to the width `max`, truncating the last line if necessary.
std::vector<std::string> wrapped(std::string_view text, double max, double size,
                                 std::size_t max_lines);

struct Label {
  Point at;              // start of the baseline, or the end if is_left
  bool is_left = false;  // placed to the left of the mark
  std::string text;
};

/// Positions a label next to a row's mark, minimizing overlap with arrows.
Label label_beside(const Row& row, const std::string& text, const Layout& layout);

}  // namespace octet::view
