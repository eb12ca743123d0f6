#include "graders/harness/sandbox/allocation_watch.h"

#include <new>
#include <utility>

#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/sealed/worker_process.h"

namespace octet::grading {
namespace {

constexpr std::size_t refused_above = 1 << 30;

Allocations of_this_process;
Allocations* noted = &of_this_process;
thread_local const std::function<void()>* allocating = nullptr;

Allocations& of_the_solution() {
  return current_invocation().worker.empty() ? *noted : sealed::WorkerProcess::mine().allocations();
}

}  // namespace

void note_allocations_in(Allocations& counters) {
  noted = &counters;
}

AllocationWatch::AllocationWatch() : allocations_(of_the_solution()) {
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

OnAllocation::OnAllocation(std::function<void()> then) : then_(std::move(then)) {
  allocating = &then_;
}

OnAllocation::~OnAllocation() {
  allocating = nullptr;
}

void note_allocation(std::size_t size) {
  if (allocating != nullptr) {
    const auto* const then = std::exchange(allocating, nullptr);  // it may allocate, too
    (*then)();
    allocating = then;
  }
  if (!noted->are_watched.load(std::memory_order_relaxed)) return;
  std::size_t largest = noted->largest.load();
  while (size > largest && !noted->largest.compare_exchange_weak(largest, size)) {
  }
  if (size > refused_above) throw std::bad_alloc();
  ++noted->live;
}

bool note_deallocation() {
  if (!noted->are_watched.load(std::memory_order_relaxed)) return false;
  --noted->live;
  return true;
}

}  // namespace octet::grading
