#pragma once

#include <fmt/format.h>

#include <chrono>
#include <optional>
#include <string>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/kernel/process_tree.h"

namespace octet::raft::program {

/// Detects when a process and its descendants hang while handling a request. We ignore time spent
/// waiting for a CPU or disk, so that the verdict doesn't depend on machine load.
class HangWatch {
 public:
  static constexpr std::chrono::milliseconds interval{100};

  HangWatch(pid_t process, std::chrono::seconds max_cpu) : process_(process), max_cpu_(max_cpu) {}

  /// Describes the hang, or returns "" if there is none. Call this at least once per `interval`.
  std::string problem() {
    if (Clock::now() < sampled_ + interval) return {};
    sampled_ = Clock::now();

    Sample sample;
    add(process_, sample);

    if (!first_cpu_) first_cpu_ = sample.cpu;
    if (sample.cpu - *first_cpu_ >= max_cpu_) {
      return fmt::format("used {} seconds of CPU time for one request: probably an endless loop",
                         max_cpu_.count());
    }

    if (!sample.is_working) asleep_ += interval;
    if (asleep_ < max_sleep) return {};
    return fmt::format("slept for {} seconds and did not respond: print a whole line, and flush it",
                       max_sleep.count());
  }

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr std::chrono::seconds max_sleep{5};

  struct Sample {
    std::chrono::nanoseconds cpu{};
    bool is_working = false;
  };

  static void add(pid_t process, Sample& sample) {
    sample.cpu += grading::cpu_time_of(process);
    for (const grading::ThreadState& thread : grading::threads_of(process)) {
      const bool is_runnable = thread.state == 'R';
      const bool waits_for_disk = thread.state == 'D';
      if (is_runnable || waits_for_disk) sample.is_working = true;
    }
    for (const pid_t child : grading::living_children(process)) add(child, sample);
  }

  pid_t process_;
  std::chrono::seconds max_cpu_;
  Clock::time_point sampled_ = Clock::now();
  std::optional<std::chrono::nanoseconds> first_cpu_;
  std::chrono::milliseconds asleep_{};
};

}  // namespace octet::raft::program
