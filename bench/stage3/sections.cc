#include "bench/stage3/sections.h"

#include <fmt/format.h>

namespace octet::bench {

void print_table(const Rows& rows, const std::vector<int>& widths) {
  for (const Row& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      if (widths.at(i) < 0) fmt::print("{:<{}}", row[i], -widths[i]);
      if (widths.at(i) > 0) fmt::print("{:>{}}", row[i], widths[i]);
    }
    fmt::print("\n");
  }
}

std::string html_table(const std::string& caption, const Rows& rows) {
  std::string table = "<div class=\"wide\"><table>\n<caption>" + caption + "</caption>\n";
  for (const Row& row : rows) {
    const char* const tag = &row == &rows.front() ? "th" : "td";
    table += fmt::format("<tr><{0} class=\"left\">{1}</{0}>", tag, row.front());
    for (std::size_t i = 1; i < row.size(); ++i)
      table += fmt::format("<{0}>{1}</{0}>", tag, row[i]);
    table += "</tr>\n";
  }
  return table + "</table></div>\n";
}

std::string as_percent(double share) {
  return fmt::format("{:.{}f} %", 100 * share, share < 0.00995 ? 2 : share < 0.0995 ? 1 : 0);
}

}  // namespace octet::bench
