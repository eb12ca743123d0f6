#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "stage2-clocks-rpc/api/solution.h"

namespace octet::clocks::grader {

inline constexpr std::int64_t second_us = 1'000'000;
inline constexpr std::int64_t hour_us = 3600 * second_us;

/// The physical time at which tests start, a seed-dependent second in November 2023.
std::int64_t base_time_us();

/// Formats a time relative to base_time_us(), unless it is very far from that.
std::string time_text(std::int64_t time_us);

/// Formats a timestamp, for example "(base + 3 us, counter 7)".
std::string text(const HybridTimestamp& timestamp);

/// Wraps a hybrid clock and logs each event for the counterexample. Every timestamp has to exceed
/// all timestamps that the process has seen (2a.5, 2a.8), remain close to physical time (2a.6), and
/// equal the physical time when that is ahead (2a.7).
class HybridProcess {
 public:
  explicit HybridProcess(HybridConfig config = {}, HybridTimestamp last = {});

  HybridTimestamp tick(std::int64_t now_us);
  HybridTimestamp receive(const HybridTimestamp& message, std::int64_t now_us);
  void expect_refused(const HybridTimestamp& message, std::int64_t now_us);

  /// Restarts the process with its last timestamp.
  void restart();

  enum class LogLevel { every_event, failures, nothing };
  void set_logging(LogLevel log_level) { log_level_ = log_level; }

 private:
  void check(const char* what, const HybridTimestamp* message, std::int64_t now_us,
             const HybridTimestamp& timestamp);

  HybridConfig config_;
  HybridTimestamp last_;
  std::unique_ptr<AnyHybridClock> clock_;
  LogLevel log_level_ = LogLevel::every_event;
  std::int64_t events_ = 0;
};

}  // namespace octet::clocks::grader
