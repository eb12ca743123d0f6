#include "runtime/terminal/text_table.h"

#include <algorithm>
#include <sstream>
#include <vector>

#include "runtime/text/utf8.h"

namespace octet {
namespace {

using Cells = std::vector<std::string>;

Cells split(const std::string& text, char separator) {
  std::istringstream in(text);
  Cells cells;
  for (std::string cell; std::getline(in, cell, separator);) cells.push_back(cell);
  return cells;
}

std::size_t width_of(std::string_view cell) {
  std::size_t width = 0;
  for (std::size_t at = 0; at < cell.size(); ++at) width += character_boundary(cell, at) == at;
  return width;
}

std::string aligned(const std::vector<Cells>& rows) {
  struct Column {
    std::size_t width = 0;
    bool is_number = false;
  };
  std::vector<Column> columns;
  for (const Cells& row : rows) {
    columns.resize(std::max(columns.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i) {
      if (row[i].empty()) continue;
      columns[i].width = std::max(columns[i].width, width_of(row[i]));
      columns[i].is_number = row[i][0] >= '0' && row[i][0] <= '9';
    }
  }

  std::string text;
  for (const Cells& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) {
      const std::string padding(columns[i].width - width_of(row[i]), ' ');
      line += (columns[i].is_number ? padding + row[i] : row[i] + padding) + "  ";
    }
    text += line.substr(0, line.find_last_not_of(' ') + 1) + '\n';
  }
  return text;
}

}  // namespace

std::string TextTable::str() const {
  std::string text;
  std::vector<Cells> rows;
  for (const std::string& line : split(text_, '\n')) {
    if (line.starts_with('\t')) {
      rows.push_back(split(line.substr(1), '\t'));
    } else {
      text += aligned(std::exchange(rows, {})) + line + '\n';
    }
  }
  return text + aligned(rows);
}

}  // namespace octet
