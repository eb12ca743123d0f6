#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "runtime/random.h"
#include "stage8-capstone/api/retries.h"

namespace octet::service {

/// Decides whether a failed request is sent again, and when. All requests share one budget of
/// retries, so that retries cannot keep an overloaded host down.
class RetryPolicy {
 public:
  RetryPolicy(const RetryConfig& config, std::uint64_t seed);

  /// A new request has come.
  void begin(Clock::time_point now);
  /// An attempt has failed. Returns how long to wait before the next one, or nothing to give up.
  std::optional<Clock::duration> retry(const FailedAttempt& attempt, Clock::time_point now);
  /// An attempt has got its response after this time.
  void responded(Clock::duration time);
  /// If an attempt has no response after this time, the proxy calls retry(), as if the attempt had
  /// failed, but goes on waiting for it, too. Nothing: the proxy just waits.
  std::optional<Clock::duration> hedge_after() const;

 private:
  Clock::duration delay(std::uint32_t attempt);

  RetryConfig config_;
  Random random_;
  std::uint64_t budget_;                             // in hundredths of a retry
  std::array<Clock::duration, 100> latencies_ = {};  // of the last responses
  std::size_t responses_ = 0;
};

}  // namespace octet::service
