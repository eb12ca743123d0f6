#pragma once

#include <optional>

#include "stage8-capstone/api/health.h"

namespace octet::service {

/// A circuit breaker (Nygard 2007). While it is *closed*, requests pass. When too many of them
/// fail, it *opens*, and no request passes. After a while it is *half-open*: a few requests pass as
/// a trial, and their results close it or open it again.
class CircuitBreaker {
 public:
  explicit CircuitBreaker(const BreakerConfig& config);

  /// Returns a ticket if a request may go to the host. The caller must pass it to finished().
  std::optional<Ticket> admit(Clock::time_point now);
  void finished(Ticket ticket, Outcome outcome, Clock::time_point now);

 private:
  // Your members.
};

}  // namespace octet::service
