#pragma once

#include <chrono>
#include <string>
#include <vector>

namespace octet::bench {

inline double in_seconds(std::chrono::nanoseconds time) {
  return std::chrono::duration<double>(time).count();
}

inline double in_ms(std::chrono::nanoseconds time) {
  return std::chrono::duration<double, std::milli>(time).count();
}

/// How many seconds a function takes.
template <class Function>
double seconds_of(const Function& function) {
  const auto begin = std::chrono::steady_clock::now();
  function();
  return in_seconds(std::chrono::steady_clock::now() - begin);
}

/// What several runs of one measurement gave.
struct Summary {
  double min = 0;
  double median = 0;
  double max = 0;
};

/// Requires at least one value.
Summary summarize(std::vector<double> values);

/// The smallest of some sorted values that is not below this share of all, which is 0 to 1.
/// Requires at least one value.
double percentile(const std::vector<double>& sorted, double share);

/// The ratios of pairs measured one after the other, so that a machine that slows down for a while
/// slows both. Requires as many of `ours` as of `theirs`.
Summary ratio(const std::vector<double>& ours, const std::vector<double>& theirs);

/// "1.10 (1.04 to 1.12)". The unit follows the median.
std::string as_text(const Summary& summary, int decimals = 2, const char* unit = "");

/// A bar for a terminal, `width` characters for `full`.
std::string bar(double value, double full, std::size_t width);

}  // namespace octet::bench
