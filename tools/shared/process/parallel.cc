#include "tools/shared/process/parallel.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <thread>
#include <vector>

namespace octet::lab {

void parallel_for(std::size_t count, const std::function<void(std::size_t)>& work,
                  unsigned per_core) {
  std::atomic<std::size_t> next = 0;
  std::vector<std::future<void>> workers;
  const unsigned threads = std::max(1U, std::thread::hardware_concurrency()) * per_core;
  for (unsigned i = 0; i < threads; ++i) {
    workers.push_back(std::async(std::launch::async, [&] {
      for (std::size_t item = next++; item < count; item = next++) work(item);
    }));
  }

  // If get() throws, the remaining futures' destructors wait for their threads.
  for (std::future<void>& worker : workers) worker.get();
}

}  // namespace octet::lab
