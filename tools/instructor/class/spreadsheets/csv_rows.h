#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace octet::classroom {

struct Row {
  int line = 1;  // where the row begins
  std::vector<std::string> cells = {};
};

struct CsvRows {
  std::vector<Row> rows = {};              // up to the malformed one, if any
  std::optional<int> malformed_line = {};  // where a row with a stray quotation mark begins
};

/// Parses CSV as in RFC 4180, but with any separator. Trims the cells, and skips rows whose cells
/// are all empty.
CsvRows split_csv(std::string_view text, char separator);

}  // namespace octet::classroom
