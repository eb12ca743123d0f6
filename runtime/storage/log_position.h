#pragma once

#include <compare>
#include <cstdint>

namespace octet {

/// How far a log has been written. Every write increases the position, even across restarts.
struct LogPosition {
  std::uint64_t rewrites = 0;  // how often the whole log has been replaced
  std::uint64_t bytes = 0;     // the length of the current file, without padding

  auto operator<=>(const LogPosition&) const = default;
};

}  // namespace octet
