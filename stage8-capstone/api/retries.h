#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/clock.h"
#include "runtime/operators.h"

/// Part 8c: retry budgets (Site Reliability Engineering, chapter 21), backoff with jitter (Brooker
/// 2015), hedged requests (Dean and Barroso 2013) and deadline propagation. Numbers in parentheses
/// refer to the rules of lesson 8c.
///
/// starter/retries/ declares RetryPolicy and the functions for deadlines.
namespace octet::service {

using operators::operator==, operators::operator<<;

/// Carries a request's deadline through all tiers, as the number of milliseconds remaining (8c.5).
constexpr std::string_view time_left_header = "Time-Left-Ms";

struct RetryConfig {
  std::uint32_t max_attempts = 3;     // per request, including the first
  std::uint32_t budget_percent = 20;  // retries per 100 requests (8c.2)
  std::uint32_t min_budget = 10;      // retries available regardless of the traffic so far
  Clock::duration first_delay = std::chrono::milliseconds(25);  // before the first retry (8c.3)
  Clock::duration max_delay = std::chrono::seconds(1);
  /// Latency percentile beyond which an attempt is hedged, or 0 to disable hedging (8c.6).
  std::uint32_t hedge_percentile = 0;
};

/// Describes an attempt that has failed or is slow enough to be hedged (8c.6).
struct FailedAttempt {
  std::uint32_t number = 1;         // 1 for the first attempt
  bool is_idempotent = false;       // the request has the same effect if it arrives twice
  bool was_sent = false;            // the host might have received the request
  Clock::time_point deadline = {};  // for the request as a whole
};

}  // namespace octet::service
