#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>

namespace octet::grading {

/// What a process notes about its allocations.
struct Allocations {
  std::atomic<bool> are_watched = false;
  std::atomic<std::size_t> largest = 0;
  std::atomic<std::int64_t> live = 0;
};

/// While it lives, records the largest single allocation of any thread of this process, or of the
/// one that runs the solution in sealed mode. Meanwhile operator delete poisons even the
/// largest blocks completely (operator_new.cc). Only one object may exist at a time. An allocation
/// of more than a gigabyte fails with std::bad_alloc, so that a mistake in a solution does not slow
/// down the machine.
class AllocationWatch {
 public:
  AllocationWatch();
  ~AllocationWatch();
  AllocationWatch(const AllocationWatch&) = delete;
  AllocationWatch& operator=(const AllocationWatch&) = delete;

  /// 0 with a sanitizer, which has its own operator new.
  std::size_t largest() const;
  /// The calls of operator new minus those of operator delete. 0 with a sanitizer, too.
  std::int64_t live() const;

 private:
  Allocations& allocations_;
};

/// Makes this process note its allocations in memory that another one can see.
void record_allocations_in(Allocations& counters);

/// While it lives, calls a function at the beginning of each allocation of its thread. So a test
/// can stop a solution at a certain place. With a sanitizer, it does nothing.
class AllocationHook {
 public:
  explicit AllocationHook(std::function<void()> hook);
  ~AllocationHook();
  AllocationHook(const AllocationHook&) = delete;
  AllocationHook& operator=(const AllocationHook&) = delete;

 private:
  std::function<void()> hook_;
};

/// For operator new: tells the AllocationWatch, if there is one. Throws std::bad_alloc if it
/// refuses.
void note_allocation(std::size_t size);

/// For operator delete: tells the AllocationWatch. Returns whether a watch exists.
bool note_deallocation();

}  // namespace octet::grading
