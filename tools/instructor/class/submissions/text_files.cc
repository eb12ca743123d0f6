#include "tools/instructor/class/submissions/text_files.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/read_file.h"
#include "tools/shared/system/errors.h"
#include "tools/shared/system/subprocess.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

void trim_cell(std::string& cell) {
  constexpr auto blanks = " \t\r";
  cell.erase(cell.find_last_not_of(blanks) + 1);
  cell.erase(0, cell.find_first_not_of(blanks));
}

}  // namespace

std::string read_as_utf8(const fs::path& file) {
  std::string text = read_file(file);
  if (text.starts_with("\xef\xbb\xbf")) return text.substr(3);
  if (!text.starts_with("\xff\xfe") && !text.starts_with("\xfe\xff")) return text;
  const lab::Captured converted = lab::capture({"iconv", "-f", "UTF-16", "-t", "UTF-8", file});
  if (converted.status == 0) return converted.output;
  throw lab::Failure(fmt::format("cannot decode {}; save it as UTF-8", file.string()));
}

std::vector<CsvRow> read_csv(const fs::path& file) {
  const std::string text = read_as_utf8(file);
  std::vector<CsvRow> rows = {{.cells = {""}}};
  int line = 1;
  bool is_quoted = false;

  for (std::size_t i = 0; i < text.size(); ++i) {
    std::string& cell = rows.back().cells.back();
    if (text[i] == '\n') ++line;

    if (is_quoted && text.compare(i, 2, "\"\"") == 0) {
      cell += text[i++];
    } else if (text[i] == '"' && (is_quoted || cell.find_first_not_of(' ') == cell.npos)) {
      is_quoted = !is_quoted;
    } else if (text[i] == ',' && !is_quoted) {
      rows.back().cells.emplace_back();
    } else if (text[i] == '\n' && !is_quoted) {
      rows.push_back({line, {""}});
    } else {
      cell += text[i];
    }
  }
  if (is_quoted)
    throw lab::Failure(
        fmt::format("{}:{}: a quotation mark is never closed", file.string(), rows.back().line));

  for (CsvRow& row : rows) std::ranges::for_each(row.cells, trim_cell);
  std::erase_if(
      rows, [](const CsvRow& row) { return std::ranges::all_of(row.cells, &std::string::empty); });
  return rows;
}

}  // namespace octet::classroom
