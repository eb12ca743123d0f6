#include "runtime/storage/record_file.h"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <cstring>
#include <stdexcept>

#include "runtime/storage/crc32c.h"

namespace octet::record_file {
namespace {

static_assert(std::endian::native == std::endian::little, "we store numbers as they are in memory");

/// Record header. The length is checksummed separately so that a corrupt length can't hide the
/// records that follow. Since the CRC of 0 is nonzero, zero padding isn't mistaken for a record.
struct Head {
  std::uint32_t length = 0;
  std::uint32_t length_checksum = 0;
  std::uint32_t payload_checksum = 0;
};

std::uint32_t checksum_of(std::uint32_t length) {
  return crc32c({reinterpret_cast<const char*>(&length), sizeof(length)});
}

/// Returns the head at `offset`, provided that it is complete and has a valid length.
std::optional<Head> head_at(std::string_view file, std::size_t offset) {
  Head head;
  if (file.size() < offset + sizeof(head)) return std::nullopt;

  std::memcpy(&head, file.data() + offset, sizeof(head));
  if (head.length_checksum != checksum_of(head.length)) return std::nullopt;
  if (head.length > max_record_bytes) return std::nullopt;
  return head;
}

bool is_blank(std::string_view bytes) {
  return bytes.find_first_not_of('\0') == bytes.npos;
}

/// Splits bytes that are stored at `offset` where one sector ends and the next begins.
std::vector<std::string_view> sectors_of(std::string_view bytes, std::size_t offset) {
  std::vector<std::string_view> sectors;
  std::size_t size = sector_bytes - offset % sector_bytes;
  while (!bytes.empty()) {
    sectors.push_back(bytes.substr(0, size));
    bytes.remove_prefix(sectors.back().size());
    size = sector_bytes;
  }
  return sectors;
}

/// Counts the sectors that overlap [begin, end) and are blank from `begin` on.
std::size_t count_blank_sectors(std::string_view file, std::size_t begin, std::size_t end) {
  const std::size_t end_of_sector = (end + sector_bytes - 1) / sector_bytes * sector_bytes;
  const auto sectors = sectors_of(file.substr(begin, end_of_sector - begin), begin);
  return static_cast<std::size_t>(std::ranges::count_if(sectors, is_blank));
}

/// Whether some part of the invalid record at `offset` seems never to have been written.
bool is_incomplete(std::string_view file, std::size_t offset) {
  const std::optional<Head> head = head_at(file, offset);
  const std::size_t end = offset + sizeof(Head) + (head ? head->length : 0);
  if (end > file.size()) return true;

  // A valid length has been written, even if its first sector holds only zeros of it.
  return count_blank_sectors(file, head ? offset + offsetof(Head, payload_checksum) : offset, end) >
         0;
}

bool has_record_after(std::string_view file, std::size_t offset) {
  for (std::size_t at = offset + 1; at < file.size(); ++at) {
    if (head_at(file, at)) return true;
  }
  return false;
}

}  // namespace

void append(std::string& out, std::string_view payload) {
  if (payload.size() > max_record_bytes) {
    throw std::length_error("a record of " + std::to_string(payload.size()) +
                            " bytes exceeds the limit of 1 GiB");
  }

  const auto length = static_cast<std::uint32_t>(payload.size());
  const Head head{length, checksum_of(length), crc32c(payload)};
  out.append(reinterpret_cast<const char*>(&head), sizeof(head));
  out.append(payload);
}

Scanned scan(std::string_view file, std::size_t begin) {
  Scanned scanned{.records = {}, .end = begin};
  while (const std::optional<Head> head = head_at(file, scanned.end)) {
    const std::string_view payload = file.substr(scanned.end + sizeof(Head), head->length);
    if (payload.size() != head->length || crc32c(payload) != head->payload_checksum) break;

    scanned.records.push_back(payload);
    scanned.end += sizeof(Head) + payload.size();
  }
  return scanned;
}

Tail classify_tail(std::string_view file, std::size_t end, const std::optional<FlushMark>& mark) {
  if (mark && end < mark->end) {
    return file.size() < mark->end || is_blank(file.substr(end)) ? Tail::missing : Tail::damaged;
  }
  if (is_blank(file.substr(end))) return Tail::empty;
  if (!is_incomplete(file, end)) return Tail::damaged;

  // Without a mark, we can't tell whether later records belong to the same write.
  return !mark && has_record_after(file, end) ? Tail::damaged : Tail::torn;
}

}  // namespace octet::record_file
