#pragma once

#include <asio/basic_waitable_timer.hpp>
#include <atomic>
#include <chrono>
#include <cstdint>

#include "runtime/formatter.h"  // for printing times

namespace octet {

/// The monotonic clock used by the servers and clients of stage 1.
///
/// Normally this reads the machine's steady clock, but graders substitute virtual time so that they
/// can skip ahead instantly and no verdict depends on the machine's speed. Code that uses Clock and
/// Timer runs unchanged in both modes.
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

  /// For graders: makes now() read `*virtual_time`, which is in nanoseconds.
  static void use_virtual_time(const std::atomic<std::int64_t>* virtual_time) noexcept {
    virtual_time_ = virtual_time;
  }

  static bool is_virtual() noexcept { return virtual_time_.load() != nullptr; }

 private:
  static inline std::atomic<const std::atomic<std::int64_t>*> virtual_time_ = nullptr;
};

/// Asio wait traits for Clock. In virtual time the event loop doesn't need to wake up by itself,
/// because the grader wakes it after advancing the clock.
struct ClockWait {
  static Clock::duration to_wait_duration(Clock::duration left) {
    if (left <= Clock::duration::zero()) return Clock::duration::zero();
    return Clock::is_virtual() ? std::chrono::hours(1) : left;
  }
  static Clock::duration to_wait_duration(Clock::time_point when) {
    return to_wait_duration(when - Clock::now());
  }
};

/// Drop-in replacement for asio::steady_timer that is based on Clock.
using Timer = asio::basic_waitable_timer<Clock, ClockWait>;

}  // namespace octet
