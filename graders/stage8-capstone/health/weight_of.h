#pragma once

#include <chrono>
#include <cstdint>

#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {

/// The time at which the tests of Health begin.
inline constexpr Clock::time_point start = Clock::time_point(std::chrono::hours(1));

/// Returns the weight that usable() reports for a host, or 0 if the host is omitted.
inline std::uint32_t weight_of(const AnyHealth& health, NodeId id, Clock::time_point now = start) {
  for (const Host& host : health.usable(now)) {
    if (host.id == id) return host.weight;
  }
  return 0;
}

}  // namespace octet::service::grader
