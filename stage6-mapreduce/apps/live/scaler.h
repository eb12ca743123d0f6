#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace octet::live {

/// The records that a worker reads in a second, at most. The limit is artificial: it makes a worker
/// equally slow on every machine.
constexpr double worker_capacity = 1'000;

/// The worker that reads a partition. Workers count from 1.
constexpr std::uint32_t worker_of(std::uint32_t partition, std::uint32_t workers) {
  return 1 + partition % workers;
}

struct Load {
  double rate = 0;  // lines that arrive per second
  double lag = 0;   // records that wait in the log
};

/// Decides how many workers the job has. It adds workers at once, and removes them only after a
/// calm time, because each change restarts the job.
class Scaler {
 public:
  static constexpr int cooldown_seconds = 5;
  static constexpr double catch_up_seconds = 5;  // for reading the lag
  static constexpr double target = 0.7;          // leaves room for the lag that a restart causes

  /// Takes the load of each partition, once per second. Returns the number of workers.
  std::uint32_t decide(const std::vector<Load>& loads) {
    // It doubles, because three workers cannot share four partitions evenly.
    std::uint32_t needed = 1;
    while (needed <= loads.size() / 2 && utilization(loads, needed) > target) needed *= 2;
    low_load_seconds_ = needed < workers_ ? low_load_seconds_ + 1 : 0;
    if (utilization(loads, workers_) > 1 || low_load_seconds_ == cooldown_seconds) {
      workers_ = needed;
      low_load_seconds_ = 0;
    }
    return workers_;
  }

 private:
  /// The part of its capacity that the busiest of these workers would need.
  static double utilization(const std::vector<Load>& loads, std::uint32_t workers) {
    std::vector<double> needs(workers);
    for (std::uint32_t partition = 0; partition < loads.size(); ++partition) {
      const auto [rate, lag] = loads[partition];
      needs[worker_of(partition, workers) - 1] += rate + lag / catch_up_seconds;
    }
    return std::ranges::max(needs) / worker_capacity;
  }

  std::uint32_t workers_ = 1;
  int low_load_seconds_ = 0;  // for this many seconds, fewer workers would have been enough
};

}  // namespace octet::live
