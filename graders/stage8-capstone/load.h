#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/node.h"
#include "runtime/random.h"

/// Helpers for generating and charting random load, shared by the tests of parts 8j and 8k.
namespace octet::service::grader {

/// Draws a duration uniformly from the range [low, high].
inline Duration between(Random& random, Duration low, Duration high) {
  return low + Duration(random.below(static_cast<std::uint64_t>((high - low).count()) + 1));
}

/// Draws an exponentially distributed duration, such as the gap between arrivals of independent
/// users. We use von Neumann's method (1951) to avoid a logarithm, whose last bit could differ
/// between machines.
inline Duration exponential(Random& random, Duration mean) {
  constexpr std::int64_t one = 1 << 20;
  for (std::int64_t whole = 0;; ++whole) {
    const std::uint64_t first = random.below(one);
    bool is_odd = true;  // parity of the length of the descending run that starts at `first`
    for (std::uint64_t last = first, next = 0; (next = random.below(one)) < last; last = next) {
      is_odd = !is_odd;
    }
    if (is_odd) return mean * whole + mean * static_cast<std::int64_t>(first) / one;
  }
}

inline std::int64_t in_ms(Duration time) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(time).count();
}

inline double in_seconds(Duration time) {
  return std::chrono::duration<double>(time).count();
}

/// A measurement for each column of a chart.
using Series = std::vector<std::int64_t>;

/// Formats a chart row such as "goodput  ▂▂▂▇▇▁▁▂▂  peak 160/s", where a full bar represents the
/// value `full`.
inline std::string chart_row(std::string_view name, const Series& series, std::int64_t full,
                             std::string_view unit) {
  constexpr std::array bars = {" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
  full = std::max<std::int64_t>(full, 1);
  std::string row = fmt::format("{:<12}|", name);
  for (const std::int64_t value : series) {
    const std::int64_t eighths = (8 * std::min(value, full) + full - 1) / full;  // rounded up
    row += bars.at(static_cast<std::size_t>(eighths));
  }
  return row + fmt::format("| peak {}{}\n", std::ranges::max(series), unit);
}

/// Like the above, but scaled to the peak of the series.
inline std::string chart_row(std::string_view name, const Series& series, std::string_view unit) {
  return chart_row(name, series, std::ranges::max(series), unit);
}

/// Formats a row that shades the columns in [first, last).
inline std::string shaded_row(std::string_view name, std::int64_t columns, std::int64_t first,
                              std::int64_t last, std::string_view remark) {
  std::string row = fmt::format("{:<12}|", name);
  for (std::int64_t i = 0; i < columns; ++i) row += i >= first && i < last ? "▒" : " ";
  return row + fmt::format("| {}\n", remark);
}

}  // namespace octet::service::grader
