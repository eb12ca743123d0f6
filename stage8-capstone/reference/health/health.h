#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "stage8-capstone/api/health.h"

namespace octet::service {

/// Tracks which hosts in a tier can receive requests, ejecting a host after several consecutive
/// failures and restoring it after several consecutive passed checks.
class Health {
 public:
  explicit Health(const HealthConfig& config);

  /// Sets the hosts of the tier, treating any new host as healthy.
  void set_hosts(const std::vector<Host>& hosts);
  /// Records the result of a health check. Although a host's checks are numbered in increasing
  /// order, their results can arrive in any order.
  void checked(NodeId host, std::uint64_t number, bool passed, Clock::time_point now);
  /// Records the result of a request.
  void responded(NodeId host, Outcome outcome, Clock::time_point now);
  /// Returns the hosts that can currently receive requests, to be passed to a balancer.
  std::vector<Host> usable(Clock::time_point now) const;

 private:
  struct HostState {
    Host host;
    bool is_up = true;
    std::uint64_t latest_check = 0;   // results of earlier checks are ignored
    std::uint32_t failed_checks = 0;  // all three counters count consecutive results
    std::uint32_t passed_checks = 0;
    std::uint32_t failed_requests = 0;
    std::optional<Clock::time_point> recovered_at = {};  // start of the latest slow start
  };

  HostState* find(NodeId host);
  void update_status(HostState& state, Clock::time_point now) const;
  bool has_too_few_healthy() const;
  std::uint32_t weight(const HostState& state, Clock::time_point now) const;

  HealthConfig config_;
  std::vector<HostState> states_;
};

}  // namespace octet::service
