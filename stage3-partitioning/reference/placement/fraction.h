#pragma once

#include <cstdint>

namespace octet::placement {

/// Maps a hash into (0, 1) using the upper 52 bits. With more bits, the largest hash would round to
/// 1, and a rendezvous score would divide by ln(1) = 0.
inline double between_0_and_1(std::uint64_t hash) {
  return (static_cast<double>(hash >> 12) + 0.5) * 0x1p-52;
}

}  // namespace octet::placement
