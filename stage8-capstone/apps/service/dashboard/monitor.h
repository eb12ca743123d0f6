#pragma once

#include <map>
#include <string>

#include "runtime/clock.h"
#include "runtime/net/address.h"
#include "stage8-capstone/apps/service/metrics/upstream_stats.h"

namespace octet::service::app {

/// Converts cumulative counters into rates. A *reporter* is whoever counts requests to upstreams,
/// such as a balancer or the crowd.
class Monitor {
 public:
  /// Statistics keyed by their name on the page, such as "rate" or "p99". Whatever we haven't
  /// measured is omitted, such as the percentiles if there were no requests.
  using Stats = std::map<std::string, double>;

  /// Takes a reporter's current counters, by upstream. A rate requires two consecutive reports,
  /// since we can't tell when the requests in a single one were made.
  void read(const std::string& reporter, std::map<std::string, UpstreamStats> upstreams,
            Clock::time_point now);

  /// Discards the counters of a reporter that could not be scraped.
  void forget(const std::string& reporter) { reports_.erase(reporter); }

  /// Returns the rates between the latest two reports of one reporter, over all of its upstreams.
  Stats of_reporter(const std::string& reporter) const;

  /// Returns the rates of one upstream over all of its reporters. It counts as "usable" if any of
  /// them sends it requests.
  Stats of_upstream(const net::Address& server) const;

 private:
  struct Report {
    Clock::time_point at;
    double seconds = 0;                           // since the previous report
    std::map<std::string, UpstreamStats> totals;  // by upstream
    std::map<std::string, UpstreamStats> recent;  // for those that the previous report had too
  };
  class Sum;

  std::map<std::string, Report> reports_;  // by reporter
};

}  // namespace octet::service::app
