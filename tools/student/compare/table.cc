#include "tools/student/compare/table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "runtime/terminal/screen.h"

namespace octet::compare {
namespace {

constexpr std::size_t name_width = 51;  // keeps a whole row within 80 columns

std::string line(const std::string& name, const std::string& yours, const std::string& ours,
                 const char* remark = "") {
  std::vector<std::string> rows = wrap_line(name, name_width, 4);
  rows.back() = fmt::format("{:<{}}{:>9}{:>9}{}", rows.back(), name_width, yours, ours, remark);
  return fmt::format("{}\n", fmt::join(rows, "\n"));
}

}  // namespace

std::vector<Row> rows_of(const std::vector<Measure>& measures, const Measurements& yours,
                         const Measurements& ours) {
  std::vector<Row> rows;
  for (const Measure& measure : measures) {
    const auto your_test = std::ranges::find(yours.tests, measure.test, &PassedTest::name);
    const auto our_test = std::ranges::find(ours.tests, measure.test, &PassedTest::name);
    if (your_test == yours.tests.end() || our_test == ours.tests.end()) continue;
    rows.push_back({measure, your_test->part, value_of(measure, your_test->work, your_test->steps),
                    value_of(measure, our_test->work, our_test->steps)});
  }
  return rows;
}

std::string table(const std::vector<lab::Part>& parts, const std::vector<Row>& rows) {
  std::string text = line("", "yours", "ours");
  for (const lab::Part& part : parts) {
    if (!std::ranges::contains(rows, part.id, &Row::part)) continue;

    text += fmt::format("{} {}\n", part.id, part.title);
    for (const Row& row : rows) {
      if (row.part != part.id) continue;
      text += line("  " + row.measure.title, number_text(row.yours), number_text(row.ours),
                   row.is_much_worse() ? "  much more" : "");
    }
  }
  return text;
}

}  // namespace octet::compare
