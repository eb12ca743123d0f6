#include "viewer/picture/typeset.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "runtime/text/utf8.h"

namespace octet::view {
namespace {

constexpr std::string_view ellipsis = "\u2026";
constexpr double widest_label = 340;     // about 46 letters
constexpr double widest_note = 700;      // notes are full sentences
constexpr double narrowest_label = 140;  // anything narrower is useless
constexpr double edge_margin = 14;       // space between a label and the picture's edge
constexpr double half_line_height = 7;

// What the drawbacks of a label's position cost, measured in the length of arrow that it covers.
constexpr double shift_cost = 6;
constexpr double left_cost = 3;
constexpr double too_narrow_cost = 10'000;

/// Approximates a character's width in ems, based on the wide font DejaVu Sans.
double width_of(char32_t code) {
  const auto is_one_of = [code](std::string_view letters) {
    return code < 0x80 && letters.find(static_cast<char>(code)) != std::string_view::npos;
  };
  if (is_one_of("ijlI.,:;'| !")) return 0.34;
  if (is_one_of("frt()[]/-")) return 0.42;
  if (is_one_of("mMwW@%")) return 0.98;
  if (code >= 'A' && code <= 'Z') return 0.72;
  constexpr char32_t first_wide = 0x1100;
  return code < first_wide ? 0.62 : 1;
}

Character next_of(std::string_view text) {
  return first_character(text).value_or(Character{'?', 1});
}

std::size_t bytes_that_fit(std::string_view text, double max_width, double size) {
  double width = 0;
  for (std::size_t at = 0; at < text.size();) {
    const Character next = next_of(text.substr(at));
    width += width_of(next.code) * size;
    if (width > max_width) return at;
    at += next.bytes;
  }
  return text.size();
}

/// Returns the offset of the first line break, allowing one character even if it doesn't fit.
std::size_t end_of_line(std::string_view text, double max_width, double size) {
  text = text.substr(0, text.find('\n'));
  const std::size_t fit = bytes_that_fit(text, max_width, size);
  if (fit == text.size()) return fit;
  const std::size_t space = text.rfind(' ', fit);
  if (space != std::string_view::npos && space > 0) return space;
  return std::max(fit, next_of(text).bytes);
}

/// Returns the total length of the arrow segments within the label's bounding box.
double overlap_length(const Label& label, const std::vector<Arrow>& arrows) {
  const double width = view::width_of(label.text, label_size);
  const double left = label.is_left ? label.at.x - width : label.at.x;
  const double middle = label.at.y - baseline_offset;

  double sum = 0;
  for (const Arrow& arrow : arrows) {
    double from = 0;  // clipped segment, as fractions of the arrow's length
    double to = 1;
    const auto clip = [&](double tail, double tip, double low, double high) {
      if (tail == tip) {
        if (tail < low || tail > high) to = from;
        return;
      }
      const auto [first, last] =
          std::minmax({(low - tail) / (tip - tail), (high - tail) / (tip - tail)});
      from = std::max(from, first);
      to = std::min(to, last);
    };

    clip(arrow.tail.x, arrow.tip.x, left, left + width);
    clip(arrow.tail.y, arrow.tip.y, middle - half_line_height, middle + half_line_height);

    const double length = std::hypot(arrow.tip.x - arrow.tail.x, arrow.tip.y - arrow.tail.y);
    sum += std::max(0.0, to - from) * length;
  }
  return sum;
}

}  // namespace

double width_of(std::string_view text, double size) {
  double width = 0;
  while (!text.empty()) {
    const Character next = next_of(text);
    width += width_of(next.code) * size;
    text.remove_prefix(next.bytes);
  }
  return width;
}

std::string ellipsize(std::string_view text, double max_width, double size) {
  if (bytes_that_fit(text, max_width, size) == text.size()) return std::string(text);
  const std::size_t fit = bytes_that_fit(text, max_width - width_of(ellipsis, size), size);
  return std::string(text.substr(0, fit)).append(ellipsis);
}

std::vector<std::string> wrapped(std::string_view text, double max_width, double size,
                                 std::size_t max_lines) {
  std::vector<std::string> lines;
  while (lines.size() + 1 < max_lines) {
    const std::size_t end = end_of_line(text, max_width, size);
    if (end == text.size()) break;
    lines.emplace_back(text.substr(0, end));
    text.remove_prefix(text[end] == ' ' || text[end] == '\n' ? end + 1 : end);
  }
  lines.push_back(ellipsize(text, max_width, size));
  return lines;
}

Label label_beside(const Row& row, const std::string& text, const Layout& layout) {
  const double offset = row.event.is_witness ? 15 : 11;  // a witness has a ring
  const double on_right = layout.width - edge_margin - (row.mark.x + offset);
  const double on_left = row.mark.x - offset - time_right - edge_margin;
  const bool is_note = layout.event(row.event.number).kind == trace::Event::Kind::note;
  const double preferred =
      std::min(is_note ? widest_note : widest_label, width_of(text, label_size));

  double min = std::numeric_limits<double>::max();
  Label best;
  for (const bool is_left : {false, true}) {
    const double room = std::min(preferred, is_left ? on_left : on_right);
    const bool is_too_narrow = room < std::min(preferred, narrowest_label);
    for (const double shift : {0.0, 8.0, -8.0}) {
      const Label label{
          .at = {row.mark.x + (is_left ? -offset : offset), row.mark.y + baseline_offset + shift},
          .is_left = is_left,
          .text = ellipsize(text, room, label_size)};

      // Prefer a label that is untruncated, level with the mark and to its right.
      const double cost = overlap_length(label, layout.arrows) + (shift == 0 ? 0 : shift_cost) +
                          (is_left ? left_cost : 0) + (preferred - room) / 2 +
                          (is_too_narrow ? too_narrow_cost : 0);
      if (cost >= min) continue;
      min = cost;
      best = label;
    }
  }
  return best;
}

}  // namespace octet::view
