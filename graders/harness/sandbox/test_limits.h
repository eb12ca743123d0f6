#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "graders/harness/sandbox/sanitizers.h"

namespace octet::grading {

/// Per-test resource limits, set far above what correct solutions need. Time limits are higher
/// under a sanitizer, which makes code about ten times slower.
struct Limits {
  std::chrono::seconds cpu{sanitized() ? 100 : 10};    // CPU time of one process
  std::chrono::seconds handler{sanitized() ? 20 : 2};  // CPU time of one handler of a node
  std::chrono::seconds sleep{5};               // total sleep of a solution; see handler_sleep()
  std::size_t memory = std::size_t{4} << 30;   // bytes of address space of one process
  std::size_t output = std::size_t{64} << 20;  // bytes on stdout and stderr
  std::size_t file = std::size_t{1} << 30;     // bytes of one file
  std::chrono::milliseconds wall{sanitized() ? 600'000
                                             : 60'000};  // last resort for a test that hangs
  bool is_sealed = false;                                // another process runs the solution

  /// The bytes that one process may have resident. With its supervisor, a test then fits into the
  /// 600 MB that tools/build-jobs allows for a job. A sanitizer enforces `memory` instead.
  std::size_t resident = sanitized() ? SIZE_MAX : std::size_t{512} << 20;

  /// The total sleep of simulated handlers. A correct handler never sleeps, but a sealed one can
  /// seem to while its jail is starting.
  std::chrono::milliseconds handler_sleep() const {
    return std::chrono::milliseconds(sleep) / (is_sealed ? 1 : 10);
  }
};

/// Ratio of the judge's CPU limit to the worker's in sealed mode. The judge runs no untrusted code
/// and has to pay for many context switches.
inline constexpr int judge_cpu_factor = 6;

}  // namespace octet::grading
