#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "runtime/clock.h"
#include "stage8-capstone/apps/service/metrics/metrics.h"

namespace octet::service::app {

/// Statistics for one upstream, accumulated since the balancer started.
struct UpstreamStats {
  bool is_usable = true;  // whether the upstream can receive requests
  std::uint64_t in_progress = 0;
  std::uint64_t failures = 0;          // attempts that failed, were rejected or took too long
  double seconds = 0;                  // total duration of all attempts
  std::vector<std::uint64_t> buckets;  // cumulative: attempts within 100 us, 125 us and so on

  UpstreamStats();

  std::uint64_t attempts() const { return buckets.back(); }

  void add(Clock::duration duration, bool has_failed);

  void merge(const UpstreamStats& other);

  /// Returns the increase since `earlier`, a previous snapshot of the same counters.
  UpstreamStats since(const UpstreamStats& earlier) const;

  /// Estimates the latency in milliseconds at quantile `share` (0 to 1) by interpolating within a
  /// bucket, like Prometheus' histogram_quantile(). Requires at least one attempt.
  double percentile(double share) const;
};

/// Exports the statistics of a balancer's upstreams, labeled by address.
Metrics metrics_of(const std::map<std::string, UpstreamStats>& upstreams);

/// Parses a metrics page produced from metrics_of().
std::map<std::string, UpstreamStats> parse_upstream_stats(const std::string& text);

}  // namespace octet::service::app
