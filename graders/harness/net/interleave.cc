#include "graders/harness/net/interleave.h"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <thread>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/net/sealing.h"
#include "graders/harness/sandbox/memory/allocation_watch.h"

namespace octet::grading {
namespace {

bool main_thread_sleeps() {
  return std::ranges::any_of(threads_of(getpid()), [](const ThreadState& thread) {
    return thread.id == getpid() && thread.state == 'S';
  });
}

}  // namespace

void interleave(int allocation, const std::function<void()>& first,
                const std::function<void()>& second) {
  if (sealing != nullptr) {
    sealing->interleave(allocation, first, second);
    return;
  }

  std::atomic<bool> is_turn = false;  // whether `second` can start
  std::atomic<bool> has_begun = false;
  std::atomic<bool> has_ended = false;

  std::thread thread([&] {
    int allocations = 0;
    const AllocationHook stop([&] {
      if (++allocations != allocation) return;
      is_turn = true;
      while (!has_begun || (!has_ended && !main_thread_sleeps())) std::this_thread::yield();
    });
    first();
    is_turn = true;
  });

  while (!is_turn) std::this_thread::yield();
  has_begun = true;
  second();
  has_ended = true;
  thread.join();
}

}  // namespace octet::grading
