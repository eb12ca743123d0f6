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
  std::uint64_t end = 0;  // the offset at which the last flushed write ends
  /// The CRC-32C of the log up to `end`, which ties the mark to its log. Older marks have none.
  std::optional<std::uint32_t> checksum = 0;

  bool operator==(const FlushMark&) const = default;
};

/// Encodes the mark as one checksummed record of constant size. Requires a `checksum`.
std::string encode_mark(const FlushMark& mark);

/// Returns nullopt unless `bytes` begin with a mark.
std::optional<FlushMark> decode_mark(std::string_view bytes);

}  // namespace octet
