#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace octet::connect {

/// With this, some editors begin a text in UTF-8.
constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";

/// A position between two records.
struct Position {
  std::uint64_t byte = 0;
  std::uint64_t line = 1;
  std::string before;  // the last bytes before it
  bool operator==(const Position&) const = default;
};

struct CsvRecord {
  std::string text;  // as it is in the file, without the line's end
  std::vector<std::string> columns;
};

/// Some records of a file, and the position behind them.
struct Chunk {
  std::vector<CsvRecord> records;
  Position end;
  bool is_open = false;  // the next record has begun, and its quotes are not closed yet
};

/// The next record is not there yet, but may still come.
struct Incomplete : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct ChunkLimits {
  std::size_t records = 10'000;
  std::size_t bytes = 512U << 10;
};

/// Reads the next records of a CSV file that may be growing. A line break inside quotes belongs to
/// the record. Blank lines are no records. `is_final` says that a last line without a line break is
/// complete.
///
/// Throws Incomplete if the file ends before `from` or within the next record, and
/// std::runtime_error if the next record is invalid or too long, or if the file has changed before
/// `from`.
Chunk read_csv(const std::filesystem::path& file, const Position& from, const ChunkLimits& limits,
               bool is_final);

/// Reads the records between two positions again. Throws std::runtime_error if they have changed.
Chunk read_csv_between(const std::filesystem::path& file, const Position& from, const Position& to);

}  // namespace octet::connect
