#pragma once

#include <string>
#include <string_view>

namespace octet::lab {

/// Prints a line and flushes it, so that a pipe or a log shows it without delay.
void print_now(std::string_view line);

/// A bar of `width` cells, of which done/total are filled.
std::string bar(double done, double total, int width = 20);

/// Shows progress on stderr, as a transient status line on a terminal or a few plain lines
/// otherwise.
class Progress {
 public:
  explicit Progress(std::string what) : what_(std::move(what)) {}
  ~Progress() { clear(); }
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  void at(int done, int total);

  /// Erases the status line until the next at(), making room for other output.
  void clear();

 private:
  std::string what_;
  int next_quarter_ = 0;  // the progress at which to print the next plain line
  bool drawn_ = false;
};

}  // namespace octet::lab
