#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>

namespace octet::grading {

/// Allocation counters of one process, maintained by operator new and delete.
struct Allocations {
  std::atomic<bool> are_watched = false;
  std::atomic<std::size_t> largest = 0;
  std::atomic<std::int64_t> live = 0;
};

/// Tracks the allocations of all threads in the solution's process while in scope. At most one
/// watch can exist at a time.
///
/// During a watch, operator delete fully poisons even the largest blocks (operator_new.cc), and
/// allocating more than 1 GiB throws std::bad_alloc to prevent a buggy solution from slowing down
/// the machine.
class AllocationWatch {
 public:
  AllocationWatch();
  ~AllocationWatch();
  AllocationWatch(const AllocationWatch&) = delete;
  AllocationWatch& operator=(const AllocationWatch&) = delete;

  /// Returns the size of the largest allocation, or 0 under a sanitizer, which replaces operator
  /// new.
  std::size_t largest() const;
  /// Returns the number of allocations minus deallocations, or 0 under a sanitizer.
  std::int64_t live() const;

 private:
  Allocations& allocations_;
};

/// Redirects this process's counters, typically to shared memory that the judge can read.
void record_allocations_in(Allocations& counters);

/// Calls a function before each allocation on this thread while in scope, allowing a test to
/// suspend a solution at a chosen point. Has no effect under a sanitizer.
class AllocationHook {
 public:
  explicit AllocationHook(std::function<void()> hook);
  ~AllocationHook();
  AllocationHook(const AllocationHook&) = delete;
  AllocationHook& operator=(const AllocationHook&) = delete;

 private:
  std::function<void()> hook_;
};

namespace detail {
inline Allocations local_counters;
inline Allocations* active_counters = &local_counters;
inline thread_local constinit const std::function<void()>* allocation_hook = nullptr;

void observe_allocation(std::size_t size);
}  // namespace detail

/// Called by operator new, and throws std::bad_alloc if an active watch rejects the size.
inline void note_allocation(std::size_t size) {
  const bool is_watched = detail::active_counters->are_watched.load(std::memory_order_relaxed);
  if (is_watched || detail::allocation_hook != nullptr) detail::observe_allocation(size);
}

/// Called by operator delete, and returns whether a watch is active.
inline bool note_deallocation() {
  if (!detail::active_counters->are_watched.load(std::memory_order_relaxed)) return false;
  --detail::active_counters->live;
  return true;
}

}  // namespace octet::grading
