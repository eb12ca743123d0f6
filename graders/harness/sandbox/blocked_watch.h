#pragma once

#include <sys/types.h>

#include <chrono>

#include "graders/harness/sandbox/report.h"

namespace octet::grading {

/// Detects a solution that waits forever outside of a simulated handler, for example in a loop
/// around sleep_for(). We count only the time in which every thread of the test is asleep. On a
/// slow or busy machine, threads wait for a CPU or a disk instead, so load can't cause a failure.
class BlockedWatch {
 public:
  /// `report` must be the report that `process` writes to.
  BlockedWatch(pid_t process, const Report& report) : process_(process), report_(report) {}

  /// Takes a sample, with the same interval and meaning as HandlerWatch::sample().
  void sample(bool is_quiet);

  /// Whether the test has slept too long in total. Working in between earns it no extra time.
  bool is_blocked(const Limits& limits) const;

 private:
  bool uses_sockets() const;

  pid_t process_;
  const Report& report_;
  std::chrono::nanoseconds cpu_time_{};  // as of the last sample
  std::chrono::nanoseconds asleep_{};
};

}  // namespace octet::grading
