#pragma once

#include <fmt/format.h>

#include <string>
#include <utility>

namespace octet {

/// Text with tables, for a terminal. A tab begins each cell, and neighboring lines of cells are
/// one table. A column is aligned to the right if its last cell begins with a digit.
///
///     table.add("\tsystem\tputs/s\n");
///     table.add("\t{}\t{:.0f}\n", name, rate);
class TextTable {
 public:
  template <class... Values>
  void add(fmt::format_string<Values...> format, Values&&... values) {
    text_ += fmt::format(format, std::forward<Values>(values)...);
  }

  /// The text with spaces instead of tabs. Each line ends with a newline.
  std::string str() const;

  void print() const { fmt::print("{}", str()); }

 private:
  std::string text_;
};

}  // namespace octet
