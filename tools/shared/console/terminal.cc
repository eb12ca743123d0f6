#include "tools/shared/console/terminal.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <cstdio>

#include "runtime/terminal/capabilities.h"
#include "runtime/terminal/status_line.h"

namespace octet::lab {

void print_now(std::string_view line) {
  fmt::print("{}\n", line);
  std::fflush(stdout);
}

std::string bar(double done, double total, int width) {
  const double share = total > 0 ? std::clamp(done / total, 0.0, 1.0) : 0;
  const int filled = static_cast<int>(std::floor(share * width));
  return std::string(filled, '#') + std::string(width - filled, '.');
}

void Progress::at(int done, int total) {
  if (can_redraw(STDERR_FILENO)) {
    show_status_line(fmt::format("{} {}/{}", what_, done, total));
    drawn_ = true;
  } else if (is_inside_watch() || done * 4 >= total * next_quarter_) {
    fmt::print(stderr, "{} {}/{}\n", what_, done, total);
    next_quarter_ = done * 4 / total + 1;
  }
}

void Progress::clear() {
  if (drawn_) show_status_line("");
  drawn_ = false;
}

}  // namespace octet::lab
