#include "tools/compare/table.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

namespace octet::compare {
namespace {

constexpr std::size_t max_width = 100;
constexpr std::size_t column_width = 13;

/// What a column shows of a side. Nothing if the tests do not tell.
struct Column {
  const char* name;
  const char* meaning;
  std::optional<double> (*value)(const Side& side);
};

std::optional<double> average(std::uint64_t amount, std::uint64_t divisor, double unit = 1) {
  if (divisor == 0) return std::nullopt;
  return static_cast<double>(amount) / static_cast<double>(divisor) / unit;
}

std::optional<double> unless_zero(double value) {
  return value == 0 ? std::nullopt : std::optional(value);
}

constexpr std::array<Column, 6> columns{{
    {"messages", "that nodes send to each other in a run",
     [](const Side& side) { return average(side.cost.work.messages, side.cost.work.runs); }},
    {"kilobytes", "in these messages",
     [](const Side& side) { return average(side.cost.work.bytes, side.cost.work.runs, 1e3); }},
    {"disk writes", "for each request of a client; records that are written together count once",
     [](const Side& side) { return average(side.cost.work.disk_writes, side.cost.work.requests); }},
    {"waiting", "simulated ms in a run for what the test awaits: a leader, an answer, equal copies",
     [](const Side& side) { return average(side.cost.work.waited_ns, side.cost.work.runs, 1e6); }},
    {"CPU", "seconds for all tests, with their own work; it varies by a tenth or more",
     [](const Side& side) { return unless_zero(side.cost.cpu_seconds); }},
    {"lines", "of code, without empty lines and comments",
     [](const Side& side) { return unless_zero(static_cast<double>(side.lines)); }},
}};

/// At most five characters.
std::string short_number(double number) {
  if (number >= 1e6) return fmt::format("{:.1f}M", number / 1e6);
  if (number >= 1e4) return fmt::format("{:.0f}k", number / 1e3);
  if (number >= 100 || number == std::floor(number)) return fmt::format("{:.0f}", number);
  return fmt::format("{:.{}f}", number, number >= 10 ? 1 : 2);
}

/// Whether both solutions have a number, and one of them has something to count.
bool has_numbers(const Column& column, const Row& row) {
  const auto yours = column.value(row.yours);
  const auto ours = column.value(row.ours);
  return yours && ours && *yours + *ours > 0;
}

/// The columns with numbers, as far as there is room.
std::vector<Column> columns_for(const std::vector<Row>& rows, std::size_t available_width) {
  std::vector<Column> chosen;
  for (const Column& column : columns) {
    const bool is_useful =
        std::ranges::any_of(rows, [&](const Row& row) { return has_numbers(column, row); });
    if (is_useful && (chosen.size() + 1) * column_width <= available_width)
      chosen.push_back(column);
  }
  return chosen;
}

/// The two numbers, with "=" for an equal one, so that differences catch the eye.
std::string cell(const Column& column, const Row& row) {
  if (!has_numbers(column, row)) return std::string(column_width, ' ');
  const std::string yours = short_number(*column.value(row.yours));
  const std::string ours = short_number(*column.value(row.ours));
  return fmt::format("{:>7}{:>6}", yours, ours == yours ? "=" : ours);
}

std::size_t width_of_names(const std::vector<Row>& rows) {
  std::size_t width = 0;
  for (const Row& row : rows) width = std::max(width, row.name.size());
  return width;
}

/// Calls visit(yours, ours) for each test that both solutions pass.
template <class Visit>
void visit_common(const Measurements& yours, const Measurements& ours, const Visit& visit) {
  for (const PassedTest& test : yours.tests) {
    const auto our_test = std::ranges::find(ours.tests, test.name, &PassedTest::name);
    if (our_test != ours.tests.end()) visit(test, *our_test);
  }
}

}  // namespace

std::vector<Row> rows_by_part(const lab::StageFolder& stage, const Measurements& yours,
                              const Measurements& ours) {
  std::vector<Row> rows;
  for (const lab::Part& part : stage.parts) {
    Row row{.name = part.id + " " + part.folder};
    bool has_tests = false;
    visit_common(yours, ours, [&](const PassedTest& test, const PassedTest& our_test) {
      if (test.part != part.id) return;
      has_tests = true;
      row.yours.cost += test.cost;
      row.ours.cost += our_test.cost;
    });
    if (!has_tests) continue;
    row.yours.lines = yours.lines.at(part.id);
    row.ours.lines = ours.lines.at(part.id);
    rows.push_back(std::move(row));
  }
  return rows;
}

std::vector<Row> rows_by_test(const Measurements& yours, const Measurements& ours) {
  std::vector<Row> rows;
  visit_common(yours, ours, [&](const PassedTest& test, const PassedTest& our_test) {
    rows.push_back(
        {.name = test.name, .yours = {.cost = test.cost}, .ours = {.cost = our_test.cost}});
  });
  return rows;
}

std::string table(const std::vector<Row>& rows) {
  const std::size_t width = width_of_names(rows);
  const std::vector<Column> shown = columns_for(rows, max_width - width);
  std::string head = std::string(width, ' ');
  std::string sides = head;
  for (const Column& column : shown) {
    head += fmt::format("{:>{}}", column.name, column_width);
    sides += fmt::format("{:>7}{:>6}", "yours", "ours");
  }
  std::string text = head + '\n' + sides + '\n';
  for (const Row& row : rows) {
    std::string line = fmt::format("{:<{}}", row.name, width);
    for (const Column& column : shown) line += cell(column, row);
    const std::size_t end = line.find_last_not_of(' ') + 1;
    if (end > row.name.size())
      text += line.substr(0, end) + '\n';  // the model checker has no numbers
  }
  return text;
}

std::string legend(const std::vector<Row>& rows) {
  std::string text;
  for (const Column& column : columns_for(rows, max_width - width_of_names(rows))) {
    text += fmt::format("{:<12} {}\n", column.name, column.meaning);
  }
  return text + "=            the same number\n";
}

const Row* most_different(const std::vector<Row>& tests) {
  constexpr double readable = 200;  // messages on a few screens
  const auto priority = [](const Row& row) {
    if (row.yours.cost.work.runs == 0) return -1.0;
    const double yours = messages_in_a_run(row.yours);
    const double ours = messages_in_a_run(row.ours);
    const double difference = std::abs(std::log((yours + 1) / (ours + 1)));
    return difference / std::max(1.0, std::max(yours, ours) / readable);
  };
  const auto best = std::ranges::max_element(tests, {}, priority);
  return best == tests.end() || priority(*best) < 0 ? nullptr : &*best;
}

double messages_in_a_run(const Side& side) {
  return average(side.cost.work.messages, side.cost.work.runs).value_or(0);
}

}  // namespace octet::compare
