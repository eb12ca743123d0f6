#include "stage8-capstone/apps/service/dashboard/monitor.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

namespace octet::service::app {

/// Adds up the traffic on several links, each from a reporter to an upstream.
class Monitor::Sum {
 public:
  void add(const Report& report, const std::string& upstream) {
    const UpstreamStats& total = report.totals.at(upstream);
    stats_["inProgress"] += static_cast<double>(total.in_progress);
    stats_["failures"] += static_cast<double>(total.failures);
    stats_["usable"] = std::max(stats_["usable"], total.is_usable ? 1.0 : 0.0);
    if (!report.recent.contains(upstream)) return;

    const UpstreamStats& recent = report.recent.at(upstream);
    success_rate_ += static_cast<double>(recent.attempts() - recent.failures) / report.seconds;
    failure_rate_ += static_cast<double>(recent.failures) / report.seconds;
    stats_["load"] += recent.seconds / report.seconds;  // mean concurrency (Little's law)
    latencies_.merge(recent);
    has_rates_ = true;
  }

  Stats result() {
    if (has_rates_) {
      stats_["goodput"] = rounded(success_rate_);
      stats_["rate"] = rounded(success_rate_) + rounded(failure_rate_);
    }
    if (latencies_.attempts() > 0) {
      stats_["p50"] = latencies_.percentile(0.5);
      stats_["p99"] = latencies_.percentile(0.99);
    }
    return stats_;
  }

 private:
  /// Rounding a rare failure down to 0 would let us claim that all requests succeed.
  static double rounded(double rate) { return rate > 0 ? std::max(1.0, std::round(rate)) : 0; }

  Stats stats_;
  bool has_rates_ = false;
  double success_rate_ = 0;
  double failure_rate_ = 0;
  UpstreamStats latencies_;
};

void Monitor::read(const std::string& reporter, std::map<std::string, UpstreamStats> upstreams,
                   Clock::time_point now) {
  Report& report = reports_[reporter];
  report.recent.clear();
  for (const auto& [upstream, total] : upstreams) {
    const auto earlier = report.totals.find(upstream);
    if (earlier != report.totals.end()) report.recent[upstream] = total.since(earlier->second);
  }

  report.totals = std::move(upstreams);
  report.seconds = std::chrono::duration<double>(now - std::exchange(report.at, now)).count();
}

Monitor::Stats Monitor::of_reporter(const std::string& reporter) const {
  const auto report = reports_.find(reporter);
  if (report == reports_.end()) return {};

  Sum sum;
  for (const auto& [upstream, total] : report->second.totals) sum.add(report->second, upstream);

  Stats stats = sum.result();
  stats.erase("usable");
  return stats;
}

Monitor::Stats Monitor::of_upstream(const net::Address& server) const {
  const std::string upstream = to_string(server);

  Sum sum;
  for (const auto& [reporter, report] : reports_) {
    if (report.totals.contains(upstream)) sum.add(report, upstream);
  }
  return sum.result();
}

}  // namespace octet::service::app
