#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 8a: load-balancing algorithms, which decide which host gets the next request (Site
/// Reliability Engineering, chapter 20). Numbers in parentheses refer to the rules of lesson 8a.
///
/// All five classes have the same interface, which is documented in
/// starter/balancing/round_robin.h.
namespace octet::service {

using operators::operator==, operators::operator<<;

/// A server behind a load balancer. A host whose weight is 0 receives no requests (8a.1).
struct Host {
  NodeId id;
  std::uint32_t weight = 1;
  bool operator==(const Host&) const = default;
};

/// Identifies the sender of a request. The same client uses a different port for each connection.
struct Client {
  std::string address;  // "203.0.113.7" or "2001:db8::7"
  std::uint16_t port = 0;
};

enum class Algorithm : std::uint8_t {
  round_robin,
  weighted,
  least_connections,
  two_choices,
  bounded_hash
};

struct BalancerConfig {
  /// Arbitrary value that differs between the balancers in a tier, so that they don't all start
  /// with the same host.
  std::uint64_t seed = 0;
  /// Used by BoundedHash to limit a host's requests in progress, as a percentage of the host's fair
  /// share (8a.7).
  std::uint32_t max_load_percent = 125;
};

}  // namespace octet::service
