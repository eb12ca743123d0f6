#pragma once

#include <fmt/format.h>

#include <cstddef>
#include <string>

namespace octet::bench {

struct Options {
  int rounds = 5;
  std::size_t keys = 500'000;
  std::size_t trials = 5'000;
};

/// Each of these measures, prints its tables, and returns its section of the page.
std::string bench_placements(const Options& options);
std::string bench_store(const Options& options);

/// "9.1 %".
inline std::string as_percent(double share) {
  return fmt::format("{:.{}f} %", 100 * share, share < 0.00995 ? 2 : share < 0.0995 ? 1 : 0);
}

}  // namespace octet::bench
