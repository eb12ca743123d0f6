#pragma once

#include <array>
#include <cstddef>

namespace octet::grading {

/// Keeps freed blocks of malloc() by size, for our operator new. A simulated run frees its memory
/// in bursts that overflow the C library's own cache, which then spends a quarter of the test's
/// time on merging and splitting blocks. Not thread-safe.
class BlockCache {
 public:
  /// Rounds a size up to what malloc() would provide anyway, which is 24, 40, 56 and so on.
  static constexpr std::size_t rounded(std::size_t size) {
    return size <= smallest ? smallest : (size + step / 2 - 1) / step * step + step / 2;
  }

  /// Returns a block of a rounded() size, or null.
  void* take(std::size_t size) {
    if (size > largest) return nullptr;
    Stack& stack = stacks_[size / step];
    return stack.count == 0 ? nullptr : blocks_[size / step][--stack.count];
  }

  /// Returns false if the caller has to free the block.
  bool put(void* block, std::size_t size) {
    if (size > largest || size != rounded(size)) return false;
    Stack& stack = stacks_[size / step];
    if (stack.count >= stack.capacity) return false;

    blocks_[size / step][stack.count++] = block;
    return true;
  }

  /// Until then, the cache keeps nothing.
  void enable();

 private:
  static constexpr std::size_t step = 16;
  static constexpr std::size_t smallest = 24;
  static constexpr std::size_t largest = 1032;
  static constexpr std::size_t sizes = largest / step + 1;
  static constexpr std::size_t max_blocks = 16'384;  // of one size

  struct Stack {
    std::size_t count;
    std::size_t capacity;
  };

  std::array<Stack, sizes> stacks_;
  std::array<std::array<void*, max_blocks>, sizes> blocks_;  // untouched pages cost nothing
};

/// It has no constructor, because operator new runs before those of globals.
extern BlockCache block_cache;

/// Trades some memory for speed in this process. Don't call it where a test measures memory.
void cache_small_blocks();

}  // namespace octet::grading
