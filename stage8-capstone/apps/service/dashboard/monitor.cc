#include "stage8-capstone/apps/service/dashboard/monitor.h"

#include <chrono>
#include <cmath>
#include <utility>

namespace octet::service::app {

/// Adds up the traffic on several links, each from a reporter to an upstream.
class Monitor::Sum {
 public:
  void add(const Report& report, const std::string& upstream) {
    const UpstreamStats& total = report.totals.at(upstream);
    const UpstreamStats& recent = report.recent.at(upstream);
    const auto attempts = static_cast<double>(recent.attempts());

    stats_["rate"] += attempts / report.seconds;
    stats_["goodput"] += (attempts - static_cast<double>(recent.failures)) / report.seconds;
    stats_["load"] += recent.seconds / report.seconds;  // mean concurrency (Little's law)
    stats_["inProgress"] += static_cast<double>(total.in_progress);
    stats_["failures"] += static_cast<double>(total.failures);
    stats_["usable"] = std::max(stats_["usable"], total.is_usable ? 1.0 : 0.0);
    latencies_.merge(recent);
  }

  Stats result() {
    if (stats_.empty()) return {};

    for (const char* const name : {"rate", "goodput"}) stats_[name] = std::round(stats_[name]);
    if (latencies_.attempts() > 0) {
      stats_["p50"] = latencies_.percentile(0.5);
      stats_["p99"] = latencies_.percentile(0.99);
    }
    return stats_;
  }

 private:
  Stats stats_;
  UpstreamStats latencies_;
};

void Monitor::read(const std::string& reporter, std::map<std::string, UpstreamStats> upstreams,
                   Clock::time_point now) {
  Report& report = reports_[reporter];
  report.recent.clear();
  for (const auto& [upstream, total] : upstreams) {
    report.recent[upstream] = total.since(report.totals[upstream]);
  }

  report.totals = std::move(upstreams);
  report.seconds = std::chrono::duration<double>(now - std::exchange(report.at, now)).count();
  report.is_current = true;
}

void Monitor::forget(const std::string& reporter) {
  reports_[reporter].is_current = false;
}

Monitor::Stats Monitor::of_reporter(const std::string& reporter) const {
  const auto report = reports_.find(reporter);
  if (report == reports_.end() || !report->second.is_current) return {};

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
    if (report.is_current && report.totals.contains(upstream)) sum.add(report, upstream);
  }
  return sum.result();
}

}  // namespace octet::service::app
