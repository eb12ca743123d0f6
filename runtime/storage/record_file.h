#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/storage/flush_mark.h"

/// Encodes and parses the records of a log in memory, without performing any I/O. A record consists
/// of a length, the length's CRC-32C and the payload's CRC-32C (4 bytes each), and the payload.
namespace octet::record_file {

/// We assume that a power failure leaves each sector either old or new, in any combination.
constexpr std::size_t sector_bytes = 512;

constexpr std::size_t max_record_bytes = std::size_t{1} << 30;

/// Appends one record. Throws std::length_error if the payload exceeds max_record_bytes.
void append(std::string& out, std::string_view payload);

struct Scanned {
  std::vector<std::string_view> records;  // the payloads, which point into the file
  std::size_t end = 0;                    // the offset just past the last of these records
};

/// Reads records from offset `begin` up to the end of the file or the first invalid record.
Scanned scan(std::string_view file, std::size_t begin);

/// What follows the last valid record.
enum class Tail {
  empty,    // at most padding
  torn,     // a last write that a crash has interrupted
  missing,  // records that had been flushed are gone
  damaged,  // a record that no crash can explain
};

/// Classifies the file's contents from `end`, where scan() has stopped.
///
/// We only ever write over zeros, so an interrupted write shows as a sector that is still blank, or
/// as a file that ends early. A record that has all its sectors but the wrong checksum was
/// complete, and may have been acknowledged. etcd distinguishes the two cases in the same way.
/// Nothing that the mark covers can be torn, since the mark is written after the flush.
Tail classify_tail(std::string_view file, std::size_t end, const std::optional<FlushMark>& mark);

}  // namespace octet::record_file
