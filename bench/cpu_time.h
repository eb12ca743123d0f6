#pragma once

#include <sys/types.h>

#include <chrono>

namespace octet::bench {

/// The CPU time that a process and its children have used since the object was made, in the
/// kernel and outside. It shows what a request costs, even if another program limits their rate.
class CpuTime {
 public:
  explicit CpuTime(pid_t process) : process_(process), before_(total()) {}

  /// Divides that time by a number of requests.
  double us_per_request(double requests) const;

 private:
  std::chrono::nanoseconds total() const;

  pid_t process_;
  std::chrono::nanoseconds before_;
};

}  // namespace octet::bench
