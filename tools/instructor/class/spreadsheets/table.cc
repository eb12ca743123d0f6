#include "tools/instructor/class/spreadsheets/table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utf8proc.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <memory>

#include "runtime/parse.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/text_file.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_rows_above_titles = 20;
constexpr std::size_t max_rows = 20'000;

/// The table that one separator yields.
struct Reading {
  Table table;
  std::optional<int> malformed_line;
};

std::optional<Reading> read_with(char separator, const fs::path& file, const std::string& text,
                                 const std::function<bool(const Table&)>& is_wanted) {
  const auto [rows, malformed_line] = split_csv(text, separator);
  for (std::size_t i = 0; i < std::min(rows.size(), max_rows_above_titles + 1); ++i) {
    Table table{file, {}, rows[i].cells};
    for (const std::string& title : rows[i].cells) table.titles.push_back(folded(title));
    if (!is_wanted(table)) continue;

    table.rows.assign(rows.begin() + static_cast<std::ptrdiff_t>(i) + 1, rows.end());
    return Reading{std::move(table), malformed_line};
  }
  return std::nullopt;
}

std::size_t without_empty_end(const std::vector<std::string>& cells) {
  std::size_t size = cells.size();
  while (size > 0 && cells[size - 1].empty()) --size;
  return size;
}

/// A row may omit its last cells, but an extra one is probably from an unquoted decimal comma.
void fill_rows(Table& table) {
  const std::size_t columns = without_empty_end(table.titles);
  for (Row& row : table.rows) {
    if (without_empty_end(row.cells) > columns) {
      throw lab::Failure(
          fmt::format("{}: there are {} cells for {} columns; put quotation marks around a cell "
                      "that contains a separator, such as \"9,5\"",
                      table.where(row), row.cells.size(), columns));
    }
    row.cells.resize(table.titles.size());
  }
}

}  // namespace

std::string folded(const std::string& text) {
  const std::unique_ptr<utf8proc_uint8_t, void (*)(void*)> normal(
      utf8proc_NFKC_Casefold(reinterpret_cast<const utf8proc_uint8_t*>(text.c_str())), std::free);
  if (!normal) return text;  // it isn't UTF-8
  return fmt::format("{}", fmt::join(split_at_spaces(reinterpret_cast<char*>(normal.get())), " "));
}

std::optional<double> number_in(std::string cell) {
  constexpr std::size_t group_of_thousands = 4;  // the comma and three digits
  if (const std::size_t comma = cell.find(','); comma != std::string::npos) {
    if (cell.size() - comma == group_of_thousands) return std::nullopt;
    cell[comma] = '.';
  }

  double number = 0;
  const char* const end = cell.data() + cell.size();
  const auto [rest, error] = std::from_chars(cell.data(), end, number);
  const bool is_valid = error == std::errc() && rest == end && std::isfinite(number);
  return is_valid ? std::optional(number) : std::nullopt;
}

bool Table::has(const Titles& column) const {
  return std::ranges::any_of(
      column, [&](const auto& title) { return std::ranges::contains(titles, title); });
}

std::string Table::cell(const Row& row, const Titles& column) const {
  for (const std::string& title : column) {
    const auto found = std::ranges::find(titles, title);
    if (found == titles.end()) continue;
    if (std::ranges::count(titles, title) > 1)
      throw lab::Failure(fmt::format("{} has two columns named {}", file.string(), title));
    used.insert(title);
    return row.cells.at(found - titles.begin());
  }
  return {};
}

std::vector<std::size_t> Table::unused_columns() const {
  std::vector<std::size_t> columns;
  for (std::size_t i = 0; i < titles.size() && !rows.empty(); ++i) {
    if (!titles[i].empty() && !used.contains(titles[i])) columns.push_back(i);
  }
  return columns;
}

void report_ignored(const std::string& where, const std::string& what) {
  static std::set<std::string> reported;
  const std::string line = fmt::format("{}: ignoring {}", where, printable_line(what));
  if (reported.insert(line).second) fmt::print(stderr, "{}\n", line);
}

std::string Table::where(const Row& row) const {
  return fmt::format("{}:{}", file.string(), row.line);
}

std::optional<Table> read_table(const fs::path& file,
                                const std::function<bool(const Table&)>& is_wanted) {
  const std::string text = lab::read_text(file);
  if (static_cast<std::size_t>(std::ranges::count(text, '\n')) > max_rows)
    throw lab::Failure(fmt::format("{} exceeds the limit of {} lines", file.string(), max_rows));

  // Only the right separator splits the titles.
  std::optional<Reading> best;
  for (const char separator : cell_separators) {
    std::optional<Reading> reading = read_with(separator, file, text, is_wanted);
    if (reading && (!best || reading->table.titles.size() > best->table.titles.size()))
      best = std::move(reading);
  }
  if (!best) return std::nullopt;

  if (best->malformed_line) {
    throw lab::Failure(fmt::format(
        "{}:{}: a quotation mark is never closed, or stands inside a cell without being doubled",
        file.string(), *best->malformed_line));
  }
  fill_rows(best->table);
  return std::move(best->table);
}

}  // namespace octet::classroom
