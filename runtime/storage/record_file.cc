#include "runtime/storage/record_file.h"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "runtime/storage/crc32c.h"

namespace octet::record_file {
namespace {

/// Record header. The length is checksummed separately so that a corrupt length can't hide the
/// records that follow. Since the CRC of 0 is nonzero, zero padding isn't mistaken for a record.
struct Head {
  std::uint32_t length = 0;
  std::uint32_t length_checksum = 0;
  std::uint32_t record_checksum = 0;
};

std::uint32_t checksum_of(std::uint32_t length) {
  return crc32c({reinterpret_cast<const char*>(&length), sizeof(length)});
}

}  // namespace

void append(std::string& out, const StoredRecord& record) {
  const Bytes bytes = encode(record);
  const auto length = static_cast<std::uint32_t>(bytes.size());
  out += encode(Head{length, checksum_of(length), crc32c(bytes)}) + bytes;
}

Scanned scan(std::string_view file) {
  Scanned scanned;
  std::string_view left = file;
  while (!left.empty()) {
    scanned.is_torn = left.size() < sizeof(Head);
    if (scanned.is_torn) break;

    Head head;
    decode(left.substr(0, sizeof(head)), head);
    left.remove_prefix(sizeof(head));
    const bool has_length = head.length_checksum == checksum_of(head.length);

    // If less data remains than the length promises, the write was interrupted.
    scanned.is_torn = has_length && left.size() < head.length;
    if (scanned.is_torn) break;

    const std::string_view record = left.substr(0, has_length ? head.length : 0);
    const bool is_valid = has_length && head.record_checksum == crc32c(record);
    left.remove_prefix(record.size());
    if (!is_valid) {
      // A crash can leave an invalid record and then zeros, because the file's length may become
      // durable before its content. Anything else after the record means that the file is damaged.
      const bool is_blank = std::ranges::all_of(left, [](char byte) { return byte == 0; });
      scanned.is_torn = is_blank;
      scanned.is_damaged = !is_blank;
      break;
    }

    decode(record, scanned.records.emplace_back());
    scanned.valid_bytes = file.size() - left.size();
  }
  return scanned;
}

}  // namespace octet::record_file
