#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/instructor/class/spreadsheets/csv_rows.h"

/// The one reader of the tables that the staff write or export.
namespace octet::classroom {

/// What spreadsheets put between cells, depending on their language and the chosen format.
inline constexpr std::string_view cell_separators = ",;\t";

/// Returns a form of `text` that ignores case, spacing and the encoding of accents.
std::string folded(const std::string& text);

/// Reads a number such as 9.5 or 9,5. Rejects 1,000, whose meaning depends on the language.
std::optional<double> number_in(std::string cell);

/// Alternative titles of a column, in folded form and in order of preference.
using Titles = std::vector<std::string>;

struct Table {
  std::filesystem::path file;
  std::vector<std::string> titles;  // folded
  std::vector<std::string> written_titles = {};
  std::vector<Row> rows = {};               // below the titles
  mutable std::set<std::string> used = {};  // the titles that cell() has read

  bool has(const Titles& column) const;

  /// Returns "" if there is no such column. Throws lab::Failure if its title appears twice.
  std::string cell(const Row& row, const Titles& column) const;

  /// Returns the positions of the columns that cell() hasn't read.
  std::vector<std::size_t> unused_columns() const;

  /// Returns a location such as "scores.csv:3".
  std::string where(const Row& row) const;
};

/// Tells the staff about a row or a column that we pass over, once per command.
void report_ignored(const std::string& where, const std::string& what);

/// Reads the table whose titles satisfy `is_wanted`, skipping any notes above them, or returns
/// nullopt if the file has no such row. Throws lab::Failure if a row doesn't fit the titles.
std::optional<Table> read_table(const std::filesystem::path& file,
                                const std::function<bool(const Table&)>& is_wanted);

}  // namespace octet::classroom
