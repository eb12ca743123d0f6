#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <utility>
#include <vector>

#include "stage6-mapreduce/apps/live/job.h"
#include "stage6-mapreduce/apps/live/scaler.h"
#include "stage6-mapreduce/apps/live/source.h"

namespace octet::live {

/// Returns the consumer lag, which is the number of acknowledged records that are still unread.
inline std::uint64_t lag_of(const Source& source, const Job& job, std::uint32_t partition) {
  const std::uint64_t read = job.progress(partition).offset;
  return std::max(source.topic().acknowledged(partition), read) - read;
}

/// Measures the load for the Scaler and stores recent samples for the page.
class Meter {
 public:
  static constexpr std::size_t max_samples = 120;

  struct Sample {
    Load load;  // summed over all partitions
    std::uint32_t workers = 0;
  };

  /// Returns each partition's load since the last call, where `now` is in seconds since the first
  /// line.
  std::vector<Load> measure(const Source& source, const Job& job, double now) {
    const double seconds = now - std::exchange(measured_at_, now);

    std::vector<Load> loads;
    Load sum;
    for (std::uint32_t partition = 0; partition < partition_count; ++partition) {
      const auto lines = static_cast<double>(source.partition(partition).lines);
      loads.push_back({.rate = (lines - std::exchange(lines_[partition], lines)) / seconds,
                       .lag = static_cast<double>(lag_of(source, job, partition))});
      sum = {sum.rate + loads.back().rate, sum.lag + loads.back().lag};
    }

    samples_.push_back({sum, job.workers()});
    if (samples_.size() > max_samples) samples_.pop_front();
    return loads;
  }

  const std::deque<Sample>& samples() const { return samples_; }

 private:
  double measured_at_ = 0;
  std::array<double, partition_count> lines_{};  // lines sent as of measured_at_
  std::deque<Sample> samples_;
};

}  // namespace octet::live
