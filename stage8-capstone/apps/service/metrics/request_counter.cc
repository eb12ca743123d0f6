#include "stage8-capstone/apps/service/metrics/request_counter.h"

namespace octet::service::app {

void RequestCounter::add(const std::string& trace, bool has_failed, Clock::time_point now) {
  constexpr std::size_t max_undecided = 100'000;
  undecided_.erase(trace);
  if (!has_failed) {
    ++successes_;
  } else if (undecided_.size() < max_undecided) {
    undecided_.emplace(trace, now);
  } else {
    ++errors_;
  }
}

Metrics RequestCounter::metrics(const std::string& balancer, Clock::time_point now) {
  errors_ += std::erase_if(
      undecided_, [now](const auto& request) { return now - request.second >= retry_timeout; });
  return {counter("octet_client_requests_total", "Client requests, excluding retries.", balancer,
                  static_cast<double>(successes_ + errors_)),
          counter("octet_client_errors_total", "Requests whose last attempt has failed.", balancer,
                  static_cast<double>(errors_))};
}

}  // namespace octet::service::app
