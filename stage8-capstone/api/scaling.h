#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "runtime/clock.h"
#include "runtime/operators.h"

/// Part 8h: a DNS cache that serves stale addresses (RFC 8767), and an autoscaler like Kubernetes'
/// Horizontal Pod Autoscaler. Numbers in parentheses refer to the rules of lesson 8h.
namespace octet::service {

using operators::operator==, operators::operator<<;

/// A name server's response to a query.
struct DnsAnswer {
  std::vector<std::string> addresses;
  Clock::duration ttl = {};  // how long the addresses are valid
};

struct Resolved {
  std::vector<std::string> addresses;
  bool should_query = false;  // the caller should query the name server and call answered()
};

struct ScalingConfig {
  std::uint32_t min_servers = 2;
  std::uint32_t max_servers = 20;
  std::uint32_t target_percent = 60;  // the target utilization of a server
  /// Servers are removed only after the load has been low for this long (8h.4).
  Clock::duration stabilization_window = std::chrono::minutes(5);
};

struct LoadReport {
  std::uint32_t running = 0;   // servers that are handling requests
  std::uint32_t starting = 0;  // servers that are not ready yet
  /// Utilization of each running server, omitting any server that has not reported.
  std::vector<std::uint32_t> busy_percent;
};

}  // namespace octet::service
