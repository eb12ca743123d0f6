#include "tools/instructor/class/spreadsheets/csv_rows.h"

#include <csv.h>

#include <algorithm>

namespace octet::classroom {
namespace {

/// Receives libcsv's callbacks.
struct Collector {
  std::vector<Row> rows;
  Row current;
  int line = 1;  // the one that is being parsed

  static void on_cell(void* bytes, std::size_t size, void* collector) {
    std::string cell = size == 0 ? "" : std::string(static_cast<const char*>(bytes), size);
    cell.erase(cell.find_last_not_of(" \t") + 1);
    cell.erase(0, cell.find_first_not_of(" \t"));
    static_cast<Collector*>(collector)->current.cells.push_back(std::move(cell));
  }

  static void on_row(int /*terminator*/, void* collector) {
    Collector& self = *static_cast<Collector*>(collector);
    if (!std::ranges::all_of(self.current.cells, &std::string::empty))
      self.rows.push_back(std::move(self.current));
    self.current = {.line = self.line + 1};
  }
};

}  // namespace

CsvRows split_csv(std::string_view text, char separator) {
  csv_parser parser;
  csv_init(&parser, CSV_STRICT | CSV_STRICT_FINI | CSV_REPALL_NL);
  csv_set_delim(&parser, static_cast<unsigned char>(separator));

  // libcsv doesn't count lines, so we feed it one at a time.
  Collector collector;
  bool is_valid = true;
  for (; is_valid && !text.empty(); ++collector.line) {
    const std::size_t size = std::min(text.find('\n'), text.size() - 1) + 1;
    is_valid = csv_parse(&parser, text.data(), size, Collector::on_cell, Collector::on_row,
                         &collector) == size;
    text.remove_prefix(size);
  }
  is_valid = is_valid && csv_fini(&parser, Collector::on_cell, Collector::on_row, &collector) == 0;
  csv_free(&parser);

  if (is_valid) return {std::move(collector.rows)};
  return {std::move(collector.rows), collector.current.line};
}

}  // namespace octet::classroom
