#pragma once

#include <sys/types.h>

#include <chrono>
#include <thread>

namespace octet::lab {

/// Thrown once a TimeLimit has expired. It deliberately isn't a std::exception, because handlers of
/// those turn errors into verdicts, and no verdict may depend on the wall clock.
struct OutOfTime {};

/// Scope guard that limits the wall-clock time of all commands that this thread runs through
/// run_lines() or capture(). When it expires, they are killed with their descendants, and those
/// functions throw OutOfTime. Limits can't be nested.
class TimeLimit {
 public:
  using Duration = std::chrono::steady_clock::duration;

  explicit TimeLimit(Duration limit);
  ~TimeLimit();
  TimeLimit(const TimeLimit&) = delete;
  TimeLimit& operator=(const TimeLimit&) = delete;

  /// Throws OutOfTime if this thread has a limit that has expired.
  static void check();

  /// Applies this thread's limit, if any, to a child process until the result is destroyed.
  [[nodiscard]] static std::jthread watch(pid_t child);
};

}  // namespace octet::lab
