#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

namespace octet {

/// Exponential backoff for a large transfer, which has one chunk in flight until that is
/// acknowledged. A chunk without an answer may only be slow, and each copy would slow down the link
/// even more. `Position` identifies a chunk.
template <class Position>
class ChunkBackoff {
 public:
  /// Call this at each attempt to send a chunk, and skip the attempt if it returns false. It admits
  /// the first attempt, the retries 2, 4 and 8, and then every eighth one.
  bool admits(const Position& chunk, std::size_t bytes) {
    if (bytes <= max_cheap_bytes) return true;
    if (chunk != chunk_) attempts_ = 0;
    chunk_ = chunk;
    const std::uint64_t retry = attempts_++;
    return retry % max_pause == 0 || (retry > 1 && std::has_single_bit(retry));
  }

  bool operator==(const ChunkBackoff&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(chunk_, attempts_);
  }

 private:
  static constexpr std::size_t max_cheap_bytes = 16 * 1024;  // such a copy costs less than a pause
  static constexpr std::uint64_t max_pause = 8;              // in attempts

  Position chunk_{};
  std::uint64_t attempts_ = 0;
};

}  // namespace octet
