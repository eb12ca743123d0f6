#pragma once

#include <asio/basic_waitable_timer.hpp>
#include <atomic>
#include <chrono>
#include <cstdint>

namespace octet {

/// The clock of the servers and clients of stage 1. It never goes back.
///
/// In a program that people run, it is the machine's monotonic clock. A grader sets the time
/// itself, so "two seconds later" is one instruction, and no verdict depends on the machine's
/// speed. Code that asks this clock, and waits with Timer, runs unchanged in both.
class Clock {
 public:
  using duration = std::chrono::nanoseconds;
  using rep = duration::rep;
  using period = duration::period;
  using time_point = std::chrono::time_point<Clock>;
  static constexpr bool is_steady = true;

  static time_point now() noexcept {
    const auto* virtual_time = virtual_time_.load();
    return time_point(virtual_time ? duration(virtual_time->load())
                                   : std::chrono::steady_clock::now().time_since_epoch());
  }

  /// For graders: from now on, `virtual_time` is the time in nanoseconds.
  static void use_virtual_time(const std::atomic<std::int64_t>* virtual_time) noexcept {
    virtual_time_ = virtual_time;
  }

  static bool is_virtual() noexcept { return virtual_time_.load() != nullptr; }

 private:
  static inline std::atomic<const std::atomic<std::int64_t>*> virtual_time_ = nullptr;
};

/// Tells Asio how long to sleep until a time of Clock. While a grader sets the time, the event loop
/// need not wake by itself: the grader wakes it when it moves the clock.
struct ClockWait {
  static Clock::duration to_wait_duration(Clock::duration left) {
    if (left <= Clock::duration::zero()) return Clock::duration::zero();
    return Clock::is_virtual() ? std::chrono::hours(1) : left;
  }
  static Clock::duration to_wait_duration(Clock::time_point when) {
    return to_wait_duration(when - Clock::now());
  }
};

/// A timer that follows Clock. Use it where you would use asio::steady_timer.
using Timer = asio::basic_waitable_timer<Clock, ClockWait>;

}  // namespace octet
