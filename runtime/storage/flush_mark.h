#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace octet {

/// States how much of a log is known to have been flushed. Since the mark is kept outside the log,
/// it reveals a lost tail, which would otherwise look like a write that a crash interrupted.
///
/// We update the mark after each flush, but don't flush it in turn. After a power failure it may
/// therefore be out of date, but it never claims too much.
struct FlushMark {
  std::uint64_t rewrites = 0;        // how often the whole log has been replaced
  std::uint64_t last_write = 0;      // the offset at which the last flushed write begins
  std::uint64_t end = 0;             // and the offset at which it ends
  std::uint64_t sparse_sectors = 0;  // how many of its sectors have at most one nonzero byte

  bool operator==(const FlushMark&) const = default;
};

/// Encodes the mark as one checksummed record of constant size.
std::string encode_mark(const FlushMark& mark);

/// Returns nullopt unless `bytes` are the result of encode_mark().
std::optional<FlushMark> decode_mark(std::string_view bytes);

}  // namespace octet
