#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <vector>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/sandbox/sanitizers.h"

namespace octet::grading {

/// Watches a process from outside and decides whether it has nothing left to do.
///
/// A process is idle if, for a whole window, every thread slept without running once (/proc counts
/// every switch), no timer is due soon, and no bytes are in flight for the connections of its port
/// (tcp_table.h). The machine's speed does not matter, because a thread that waits for a CPU
/// is runnable, not asleep. The window is needed for threads that sleep for a short fixed time,
/// which nothing shows from outside.
class IdleWatch {
 public:
  /// Shorter with the thread sanitizer, whose own thread wakes ten times a second.
  static std::chrono::milliseconds default_window() {
    return std::chrono::milliseconds(thread_sanitized() ? 50 : 150);
  }
  static constexpr std::chrono::seconds timer_horizon{10};  // later timers do not count

  /// `port` is that of the server; 0 if the process has no connections.
  IdleWatch(pid_t pid, std::uint16_t port, std::chrono::milliseconds window = default_window());

  /// Takes a sample. True if the process has been idle for at least the window. Call it repeatedly
  /// while waiting. After it returns true, look for the expected bytes once more.
  bool sample();

  /// Begins a new window with the next sample.
  void restart() { threads_.clear(); }

  /// True if all threads were asleep in nearly all of many samples: the server wakes now and then
  /// and rests otherwise. A server that is only waiting for a CPU is not asleep.
  bool is_mostly_asleep() const { return is_mostly_asleep_; }

 private:
  bool is_still_asleep();
  void count(bool asleep);
  bool has_pending_wakeup() const;

  pid_t pid_;
  std::uint16_t port_;
  std::chrono::milliseconds window_;
  std::vector<ThreadState> threads_;
  std::chrono::steady_clock::time_point asleep_since_;
  int samples_ = 0;  // in the current batch
  int asleep_ = 0;   // samples of this batch with all threads asleep
  bool is_mostly_asleep_ = false;
};

}  // namespace octet::grading
