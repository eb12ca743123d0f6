#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "stage8-capstone/api/health.h"

namespace octet::service {

/// A circuit breaker (Nygard 2007), which lets requests through while *closed*. When too many fail,
/// the breaker *opens* and rejects all requests. After a while it becomes *half-open* and admits a
/// few trial requests, whose results either close or reopen it.
class CircuitBreaker {
 public:
  explicit CircuitBreaker(const BreakerConfig& config);

  /// If a request is allowed to go to the host, returns a ticket that the caller must later pass to
  /// finished().
  std::optional<Ticket> admit(Clock::time_point now);
  void finished(Ticket ticket, Outcome outcome, Clock::time_point now);

 private:
  enum class State : std::uint8_t { closed, open, half_open };

  /// Aggregates the results from one tenth of the sliding window.
  struct Bucket {
    Clock::time_point begin;
    std::uint32_t results = 0;
    std::uint32_t failures = 0;
  };

  void enter(State state, Clock::time_point now);
  void finish_trial(Outcome outcome, Clock::time_point now);
  void count(Outcome outcome, Clock::time_point now);
  bool should_trip() const;

  BreakerConfig config_;
  State state_ = State::closed;
  std::uint64_t generation_ = 0;  // incremented on each state change and copied into tickets
  Clock::time_point since_ = {};  // time of the latest state change
  std::deque<Bucket> buckets_;    // sliding window, used while closed
  std::uint32_t trials_ = 0;      // trials admitted while half-open, excluding client errors
  std::uint32_t successes_ = 0;   // trials that have succeeded
};

}  // namespace octet::service
