#include "graders/harness/sandbox/memory/block_cache.h"

#include <malloc.h>

#include <algorithm>

namespace octet::grading {

BlockCache block_cache;

void BlockCache::enable() {
  constexpr std::size_t max_bytes = 1 << 20;  // of one size
  for (std::size_t i = 1; i < sizes; ++i)
    stacks_[i].capacity = std::min(max_blocks, max_bytes / (i * step));
}

void cache_small_blocks() {
  block_cache.enable();

  // Otherwise, each run would return its pages to the kernel, and the next would fault them in
  // again.
  constexpr int max_retained_bytes = 32 << 20;
  mallopt(M_MMAP_THRESHOLD, max_retained_bytes / 2);
  mallopt(M_TRIM_THRESHOLD, max_retained_bytes);
}

}  // namespace octet::grading
