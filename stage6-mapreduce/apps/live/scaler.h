#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace octet::live {

/// Maximum throughput of a worker in records per second, which we limit artificially to get the
/// same behavior on every machine.
constexpr double worker_capacity = 1'000;

/// Returns the worker, numbered from 1, that reads a partition.
constexpr std::uint32_t worker_of(std::uint32_t partition, std::uint32_t workers) {
  return 1 + partition % workers;
}

struct Load {
  double rate = 0;  // lines that arrive per second
  double lag = 0;   // unread records in the log
};

/// Autoscaler that adds workers immediately but removes them only after a cooldown, because every
/// change restarts the job.
class Scaler {
 public:
  static constexpr int cooldown_seconds = 5;
  static constexpr double catch_up_seconds = 5;  // time allowed for clearing the lag
  /// Fraction of a worker's capacity that we aim to use, leaving room to catch up after a restart.
  static constexpr double target = 0.7;

  /// Returns the number of workers for these partition loads, and should be called once per second.
  std::uint32_t decide(const std::vector<Load>& loads) {
    // We scale by doubling, because three workers can't share four partitions evenly.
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
  /// Returns the fraction of `worker_capacity` that the busiest worker would need.
  static double utilization(const std::vector<Load>& loads, std::uint32_t workers) {
    std::vector<double> needs(workers);
    for (std::uint32_t partition = 0; partition < loads.size(); ++partition) {
      const auto [rate, lag] = loads[partition];
      needs[worker_of(partition, workers) - 1] += rate + lag / catch_up_seconds;
    }
    return std::ranges::max(needs) / worker_capacity;
  }

  std::uint32_t workers_ = 1;
  int low_load_seconds_ = 0;  // consecutive seconds in which fewer workers would have sufficed
};

}  // namespace octet::live
