#pragma once

#include <chrono>
#include <map>
#include <string>
#include <vector>

#include "runtime/clock.h"

namespace octet::service::app {

/// Inputs to the alerting rules.
struct Readings {
  double error_ratio = 0;              // fraction of client requests that failed
  double p99_ms = 0;                   // 0 without requests
  std::vector<std::string> down = {};  // servers that are stopped, paused or isolated
};

/// Evaluates three alerting rules, which ../deploy/alerts.yml duplicates for Prometheus. An alert
/// fires once its condition has held continuously for `hold_time`, and resolves as soon as the
/// condition clears.
class Alerts {
 public:
  static constexpr double max_error_ratio = 0.05;
  static constexpr double max_p99_ms = 150;
  static constexpr Clock::duration hold_time = std::chrono::seconds(10);

  /// Returns a line for each alert that fires or resolves now.
  std::vector<std::string> update(const Readings& readings, Clock::time_point now);

  /// Describes the alerts that are firing, using the latest readings.
  std::vector<std::string> firing() const;

 private:
  struct Alert {
    Clock::time_point since;  // when the condition became true
    std::string text = {};
    bool is_firing = false;
  };

  std::map<std::string, Alert> alerts_;  // pending and firing alerts, by name
};

}  // namespace octet::service::app
