#pragma once

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <chrono>

#include "runtime/crash/reporter.h"

namespace octet {

/// Reports a crash if one handler occupies an event loop for more than `limit` of processor time.
/// This keeps the loop from running out of work, so end it with stop(). Requires report_crashes().
class Watchdog {
 public:
  Watchdog(asio::io_context& io, std::chrono::seconds limit) : timer_(io), limit_(limit) { feed(); }
  ~Watchdog() { limit_processor_time(std::chrono::seconds::zero()); }
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

 private:
  static constexpr std::chrono::milliseconds feed_interval{500};

  void feed() {
    limit_processor_time(limit_);
    timer_.expires_after(feed_interval);
    timer_.async_wait([this](asio::error_code canceled) {
      if (!canceled) feed();
    });
  }

  asio::steady_timer timer_;
  std::chrono::seconds limit_;
};

}  // namespace octet
