// Replaces operator new and delete in order to notify AllocationWatch and to poison memory, which
// ensures that reading uninitialized or freed memory yields the same bytes in every process.
#include <malloc.h>
#include <ext/atomicity.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <new>
#include <utility>

#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/harness/sandbox/memory/block_cache.h"
#include "graders/harness/sandbox/memory/poison.h"
#include "graders/harness/sandbox/report.h"

namespace {

namespace poison = octet::grading::poison;
using octet::grading::block_cache;
using octet::grading::BlockCache;

// Limit the poisoning, so that pages that a solution merely reserves remain cheap.
constexpr std::size_t small_block = 2 << 10;
constexpr std::size_t max_freed_poison = 256 << 10;

/// Recently deleted small blocks, held back because malloc() would immediately overwrite the
/// poison. We need their sizes only while there is a single thread.
constexpr std::size_t quarantine_size = 256;
std::array<std::atomic<void*>, quarantine_size> quarantine;
std::array<std::size_t, quarantine_size> quarantined_sizes;
thread_local std::size_t quarantined_count = 0;

[[noreturn]] void stop(const char* what) {
  if (auto* const report = octet::grading::report()) report->has_used_freed_memory = true;
  std::fprintf(stderr, "undefined behavior: %s\n", what);
  std::abort();
}

bool is_in_quarantine(void* memory) {
  return std::memcmp(memory, &poison::freed, sizeof poison::freed) == 0 &&
         std::find(quarantine.begin(), quarantine.end(), memory) != quarantine.end();
}

/// Most blocks are short. Three overlapping stores fill one without a branch that depends on its
/// size.
void fill(void* memory, std::uint64_t pattern, std::size_t size) {
  constexpr std::size_t piece = 24;
  const int byte = static_cast<int>(pattern & 0xff);
  if (size < piece || size > 3 * piece) {
    std::memset(memory, byte, size);
    return;
  }

  char* const begin = static_cast<char*>(memory);
  std::memset(begin, byte, piece);
  std::memset(begin + (size - piece) / 2, byte, piece);
  std::memset(begin + size - piece, byte, piece);
}

/// Quarantines a block, and releases the oldest one in exchange.
void quarantine_block(void* memory, std::size_t size) {
  const std::size_t index = quarantined_count++ % quarantine_size;
  if (!__gnu_cxx::__is_single_threaded()) {
    std::free(quarantine[index].exchange(memory));
    return;
  }

  // An atomic exchange would cost 4% of a simulated test.
  void* const oldest = quarantine[index].load(std::memory_order_relaxed);
  quarantine[index].store(memory, std::memory_order_relaxed);
  const std::size_t oldest_size = std::exchange(quarantined_sizes[index], size);
  if (oldest != nullptr && !block_cache.put(oldest, oldest_size)) std::free(oldest);
}

/// `size` is at most what the block can hold.
void release(void* memory, std::size_t size) {
  if (is_in_quarantine(memory)) stop("the code frees the same memory twice");
  const bool is_watched = octet::grading::note_deallocation();

  fill(memory, poison::freed, is_watched ? size : std::min(size, max_freed_poison));
  if (size <= small_block) {
    quarantine_block(memory, size);
  } else {
    std::free(memory);
  }
}

void* allocate(std::size_t size) {
  void* memory = __gnu_cxx::__is_single_threaded() ? block_cache.take(size) : nullptr;
  if (memory == nullptr) memory = std::malloc(size);
  if (memory != nullptr) return memory;

  if (auto* const report = octet::grading::report()) report->has_failed_to_allocate = true;
  throw std::bad_alloc();
}

}  // namespace

// The library defines the other forms of new and delete in terms of these.
void* operator new(std::size_t size) {
  // A size that was read from freed memory consists of poison.
  if (size >> 16 == poison::freed >> 16) stop("the code uses an object whose memory was freed");
  octet::grading::note_allocation(size);

  if (size > small_block)
    return std::memset(allocate(size), poison::uninitialized & 0xff, small_block);

  size = BlockCache::rounded(size);
  void* const memory = allocate(size);
  fill(memory, poison::uninitialized, size);
  return memory;
}

void operator delete(void* memory) noexcept {
  if (memory != nullptr) release(memory, malloc_usable_size(memory));
}

void operator delete(void* memory, std::size_t size) noexcept {
  // A large size may come from an object that has been freed already.
  if (memory != nullptr)
    release(memory, size <= small_block ? BlockCache::rounded(size) : malloc_usable_size(memory));
}
