#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>

#include "runtime/node.h"

namespace octet::box_office {

/// Gives each client a token bucket that holds five tokens and gains two per second. We represent
/// a bucket by the time at which it will be full again, which each request postpones.
class ClientLimiter {
 public:
  /// Takes one of the client's tokens, or returns false if none is left.
  bool admits(std::uint64_t client, Time now) {
    forget_full_buckets(now);

    Time& full_at = full_at_.try_emplace(client, now).first->second;
    const Time postponed = std::max(full_at, now) + token_interval;
    if (postponed - now > refill_time) return false;
    full_at = postponed;
    return true;
  }

 private:
  static constexpr Duration token_interval = std::chrono::milliseconds(500);
  static constexpr Duration refill_time = 5 * token_interval;

  void forget_full_buckets(Time now) {
    if (now < next_sweep_) return;
    std::erase_if(full_at_, [&](const auto& bucket) { return bucket.second <= now; });
    next_sweep_ = now + refill_time;
  }

  std::map<std::uint64_t, Time> full_at_;  // a client without an entry has a full bucket
  Time next_sweep_ = {};
};

}  // namespace octet::box_office
