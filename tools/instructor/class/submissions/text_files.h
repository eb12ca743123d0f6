#pragma once

#include <filesystem>
#include <string>
#include <vector>

/// Reads the lists and tables that the staff write. Both functions throw lab::Failure if the file
/// is malformed.
namespace octet::classroom {

/// Reads a text file as UTF-8, handling the byte order marks and UTF-16 that Windows editors
/// produce.
std::string read_as_utf8(const std::filesystem::path& file);

struct CsvRow {
  int line = 1;  // where the row begins
  std::vector<std::string> cells = {};
};

/// Parses a CSV file as in RFC 4180, trimming each cell and skipping rows whose cells are all
/// empty.
std::vector<CsvRow> read_csv(const std::filesystem::path& file);

}  // namespace octet::classroom
