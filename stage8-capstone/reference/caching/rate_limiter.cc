#include "rate_limiter.h"

#include <algorithm>
#include <chrono>

namespace octet::service {

RateLimiter::RateLimiter(const RateConfig& config)
    : interval_(Clock::duration(std::chrono::seconds(1)) / config.per_second),
      burst_window_(interval_ * config.burst) {}

/// We represent a bucket by the time at which it will be full, so that no fraction of a token is
/// lost when refilling. Taking a token postpones that time by one interval, which is allowed as
/// long as the result is within `burst_window_` of the present.
bool RateLimiter::admits(const std::string& client, Clock::time_point now) {
  const std::scoped_lock lock(mutex_);
  forget_full_buckets(now);

  Clock::time_point& full_at = full_at_[client];
  const Clock::time_point then = std::max(full_at, now) + interval_;
  if (then - now > burst_window_) return false;
  full_at = then;
  return true;
}

void RateLimiter::forget_full_buckets(Clock::time_point now) {
  if (now < next_sweep_) return;
  std::erase_if(full_at_, [&](const auto& bucket) { return bucket.second <= now; });
  next_sweep_ = now + std::max<Clock::duration>(burst_window_, std::chrono::seconds(1));
}

}  // namespace octet::service
