#include "runtime/storage/flush_mark.h"

#include <cstring>

#include "runtime/storage/record_file.h"

namespace octet {
namespace {

// The versions of the mark differ in size.
struct MarkVersion1 {
  std::uint64_t rewrites;
  std::uint64_t last_write;
  std::uint64_t end;
  std::uint64_t sparse_sectors;
};

struct MarkVersion2 {
  std::uint64_t end;
  std::uint64_t checksum;
};

template <class Version>
std::optional<Version> read_as(std::string_view record) {
  Version mark;
  if (record.size() != sizeof(mark)) return std::nullopt;
  std::memcpy(&mark, record.data(), sizeof(mark));
  return mark;
}

}  // namespace

std::string encode_mark(const FlushMark& mark) {
  const MarkVersion2 stored{.end = mark.end, .checksum = mark.checksum.value()};
  std::string bytes;
  record_file::append(bytes, {reinterpret_cast<const char*>(&stored), sizeof(stored)});
  return bytes;
}

std::optional<FlushMark> decode_mark(std::string_view bytes) {
  const auto records = record_file::scan(bytes, 0).records;
  if (records.empty()) return std::nullopt;

  if (const auto mark = read_as<MarkVersion2>(records.front())) {
    return FlushMark{.end = mark->end, .checksum = static_cast<std::uint32_t>(mark->checksum)};
  }
  if (const auto mark = read_as<MarkVersion1>(records.front())) {
    return FlushMark{.end = mark->end, .checksum = std::nullopt};
  }
  return std::nullopt;
}

}  // namespace octet
