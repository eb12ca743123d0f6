#pragma once

#include <fmt/format.h>

#include <string>

namespace octet::bench {

/// These run a benchmark, print the tables and return an HTML section.
std::string bench_placements(int rounds);
std::string bench_store();

/// Formats a fraction as a percentage with about two significant digits, such as "9.1 %".
inline std::string as_percent(double share) {
  // The limits are where rounding reaches 1 % and 10 %.
  const int decimals = share < 0.00995 ? 2 : share < 0.0995 ? 1 : 0;
  return fmt::format("{:.{}f} %", 100 * share, decimals);
}

}  // namespace octet::bench
