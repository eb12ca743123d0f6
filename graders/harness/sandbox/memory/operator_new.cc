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

#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/harness/sandbox/memory/poison.h"
#include "graders/harness/sandbox/report.h"

namespace {

namespace poison = octet::grading::poison;

// Limit the poisoning, so that pages that a solution merely reserves remain cheap.
constexpr std::size_t small_block = 2 << 10;
constexpr std::size_t max_freed_poison = 256 << 10;

/// Recently deleted small blocks, held back because malloc() would immediately overwrite the
/// poison.
std::array<std::atomic<void*>, 256> quarantine;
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

/// Quarantines a block and returns the oldest one in exchange.
void* swap_with_oldest(void* memory) {
  std::atomic<void*>& slot = quarantine[quarantined_count++ % quarantine.size()];
  // An atomic exchange costs 4% of a simulated test, so we avoid it when single-threaded.
  if (!__gnu_cxx::__is_single_threaded()) return slot.exchange(memory);
  void* const oldest = slot.load(std::memory_order_relaxed);
  slot.store(memory, std::memory_order_relaxed);
  return oldest;
}

}  // namespace

// The library defines the other forms of new and delete in terms of these.
void* operator new(std::size_t size) {
  // A size that was read from freed memory consists of poison.
  if (size >> 16 == poison::freed >> 16) stop("the code uses an object whose memory was freed");
  octet::grading::note_allocation(size);

  void* const memory = std::malloc(size == 0 ? 1 : size);
  if (memory == nullptr) {
    if (auto* const report = octet::grading::report()) report->has_failed_to_allocate = true;
    throw std::bad_alloc();
  }
  return std::memset(memory, poison::uninitialized & 0xff, std::min(size, small_block));
}

void operator delete(void* memory) noexcept {
  if (memory == nullptr) return;
  if (is_in_quarantine(memory)) stop("the code frees the same memory twice");
  const bool is_watched = octet::grading::note_deallocation();

  const std::size_t size = malloc_usable_size(memory);
  std::memset(memory, poison::freed & 0xff, is_watched ? size : std::min(size, max_freed_poison));
  std::free(size <= small_block ? swap_with_oldest(memory) : memory);
}

void operator delete(void* memory, std::size_t) noexcept {
  operator delete(memory);
}
