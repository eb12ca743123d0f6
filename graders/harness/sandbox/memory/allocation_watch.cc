#include "graders/harness/sandbox/memory/allocation_watch.h"

#include <new>
#include <utility>

#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/sandbox/worker/worker_process.h"

namespace octet::grading {
namespace {

constexpr std::size_t max_allocation = 1 << 30;

using detail::active_counters;
using detail::allocation_hook;

Allocations& solution_counters() {
  return current_invocation().worker.empty() ? *active_counters
                                             : sealed::WorkerProcess::current().allocations();
}

}  // namespace

void record_allocations_in(Allocations& counters) {
  active_counters = &counters;
}

AllocationWatch::AllocationWatch() : allocations_(solution_counters()) {
  allocations_.largest = 0;
  allocations_.live = 0;
  allocations_.are_watched = true;
}

AllocationWatch::~AllocationWatch() {
  allocations_.are_watched = false;
}

std::size_t AllocationWatch::largest() const {
  return allocations_.largest;
}

std::int64_t AllocationWatch::live() const {
  return allocations_.live;
}

AllocationHook::AllocationHook(std::function<void()> hook) : hook_(std::move(hook)) {
  allocation_hook = &hook_;
}

AllocationHook::~AllocationHook() {
  allocation_hook = nullptr;
}

void detail::observe_allocation(std::size_t size) {
  if (allocation_hook != nullptr) {
    const auto* const hook = std::exchange(allocation_hook, nullptr);  // prevents recursion
    (*hook)();
    allocation_hook = hook;
  }

  if (!active_counters->are_watched.load(std::memory_order_relaxed)) return;
  std::size_t largest = active_counters->largest.load();
  while (size > largest && !active_counters->largest.compare_exchange_weak(largest, size)) {
  }
  if (size > max_allocation) throw std::bad_alloc();
  ++active_counters->live;
}

}  // namespace octet::grading
