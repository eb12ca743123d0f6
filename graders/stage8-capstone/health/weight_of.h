#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "runtime/violation.h"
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

/// Returns the failure for a healthy host whose weight_of() is 0, where `why` explains that it is
/// healthy. A host that is listed with weight 0 may instead be at the beginning of a slow start.
inline Violation unused_host(const AnyHealth& health, NodeId id, Clock::time_point now,
                             const std::string& why, Citation rule) {
  const std::vector<Host> usable = health.usable(now);
  if (std::ranges::find(usable, id, &Host::id) == usable.end()) {
    return why + ", but usable() omits it" + rule;
  }

  rule.rules.emplace_back("8b.4");
  return why + ", but usable() lists it with weight 0, which not even a slow start may begin with" +
         rule;
}

}  // namespace octet::service::grader
