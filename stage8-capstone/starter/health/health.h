#pragma once

#include <cstdint>
#include <vector>

#include "stage8-capstone/api/health.h"

namespace octet::service {

/// Knows which hosts of a tier can get requests. A host is taken out after several failures in a
/// row, and comes back after several passed checks.
class Health {
 public:
  explicit Health(const HealthConfig& config);

  /// Sets the hosts of the tier. New ones are healthy.
  void set_hosts(const std::vector<Host>& hosts);
  /// Takes the result of a health check. Checks of a host have rising numbers, but their results
  /// may arrive in any order.
  void checked(NodeId host, std::uint64_t number, bool passed, Clock::time_point now);
  /// Takes the result of a request.
  void responded(NodeId host, Outcome outcome, Clock::time_point now);
  /// Returns the hosts that can get requests now, for a balancer.
  std::vector<Host> usable(Clock::time_point now) const;

 private:
  // Your members.
};

}  // namespace octet::service
