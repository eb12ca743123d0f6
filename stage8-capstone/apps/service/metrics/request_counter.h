#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <string>

#include "runtime/clock.h"
#include "stage8-capstone/apps/service/metrics/metrics.h"

namespace octet::service::app {

/// Tracks how many requests a balancer's clients have made and how many failed from their point of
/// view.
///
/// The proxy reports individual attempts, but a client never sees a failure that is successfully
/// retried. Since all attempts of a request share a trace (8i.4), we count a failed attempt as an
/// error unless another attempt in that trace finishes within `retry_timeout`.
class RequestCounter {
 public:
  static constexpr Clock::duration retry_timeout = std::chrono::seconds(2);

  /// Records a finished attempt.
  void add(const std::string& trace, bool has_failed, Clock::time_point now);

  /// Exports octet_client_requests_total and octet_client_errors_total, labeled with `balancer`.
  Metrics metrics(const std::string& balancer, Clock::time_point now);

 private:
  std::uint64_t successes_ = 0;
  std::uint64_t errors_ = 0;
  std::map<std::string, Clock::time_point> undecided_;  // time of the last failed attempt, by trace
};

}  // namespace octet::service::app
