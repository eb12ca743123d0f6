#include "stage8-capstone/apps/service/metrics/upstream_stats.h"

#include <algorithm>
#include <array>
#include <functional>
#include <sstream>
#include <utility>

namespace octet::service::app {
namespace {

/// Upper bounds of the buckets in seconds, growing by about 25% from 100 us to 8 s. One extra
/// bucket has no upper bound.
constexpr auto bucket_bounds = [] {
  std::array<double, 50> bounds{};
  std::size_t i = 0;
  for (const double scale : {1e6, 1e5, 1e4, 1e3, 1e2}) {
    for (const int end : {100, 125, 160, 200, 250, 315, 400, 500, 630, 800}) {
      bounds[i++] = end / scale;
    }
  }
  return bounds;
}();

}  // namespace

UpstreamStats::UpstreamStats() : buckets(bucket_bounds.size() + 1) {}

void UpstreamStats::add(Clock::duration duration, bool has_failed) {
  const double taken = std::chrono::duration<double>(duration).count();
  if (has_failed) ++failures;
  seconds += taken;

  // As in Prometheus, the buckets are cumulative.
  const auto first = std::ranges::lower_bound(bucket_bounds, taken) - bucket_bounds.begin();
  for (auto bucket = buckets.begin() + first; bucket != buckets.end(); ++bucket) ++*bucket;
}

void UpstreamStats::merge(const UpstreamStats& other) {
  in_progress += other.in_progress;
  failures += other.failures;
  seconds += other.seconds;
  std::ranges::transform(buckets, other.buckets, buckets.begin(), std::plus());
}

UpstreamStats UpstreamStats::since(const UpstreamStats& earlier) const {
  const bool is_earlier = std::ranges::equal(earlier.buckets, buckets, std::less_equal()) &&
                          earlier.failures <= failures &&
                          earlier.attempts() - earlier.failures <= attempts() - failures;
  if (!is_earlier) return *this;  // the balancer was restarted

  UpstreamStats later = *this;
  later.failures -= earlier.failures;
  later.seconds -= earlier.seconds;
  std::ranges::transform(buckets, earlier.buckets, later.buckets.begin(), std::minus());
  return later;
}

double UpstreamStats::percentile(double share) const {
  const double rank = share * static_cast<double>(attempts());
  const auto bucket = static_cast<std::size_t>(
      std::ranges::lower_bound(buckets, rank, std::less<double>()) - buckets.begin());
  if (bucket >= bucket_bounds.size()) return 1000 * bucket_bounds.back();

  // We assume that the durations are spread evenly within the bucket.
  const double begin = bucket == 0 ? 0 : bucket_bounds[bucket - 1];
  const double below = bucket == 0 ? 0 : static_cast<double>(buckets[bucket - 1]);
  const double inside = static_cast<double>(buckets[bucket]) - below;
  return 1000 * (begin + (bucket_bounds[bucket] - begin) * (rank - below) / inside);
}

Metrics metrics_of(const std::map<std::string, UpstreamStats>& upstreams) {
  using prometheus::ClientMetric;
  using prometheus::MetricType;

  prometheus::MetricFamily usable{
      "octet_upstream_usable", "Whether the upstream gets requests.", MetricType::Gauge, {}};
  prometheus::MetricFamily in_progress{
      "octet_upstream_in_progress", "Requests in progress at the upstream.", MetricType::Gauge, {}};
  prometheus::MetricFamily failures{"octet_upstream_failures_total",
                                    "Attempts that failed, were rejected or took over a second.",
                                    MetricType::Counter,
                                    {}};
  prometheus::MetricFamily seconds{
      "octet_upstream_seconds", "Latency of attempts.", MetricType::Histogram, {}};

  for (const auto& [address, traffic] : upstreams) {
    ClientMetric metric;
    metric.label = {{"upstream", address}};

    metric.gauge.value = traffic.is_usable ? 1 : 0;
    usable.metric.push_back(metric);

    metric.gauge.value = static_cast<double>(traffic.in_progress);
    in_progress.metric.push_back(metric);

    metric.counter.value = static_cast<double>(traffic.failures);
    failures.metric.push_back(metric);

    metric.histogram.sample_count = traffic.attempts();
    metric.histogram.sample_sum = traffic.seconds;
    for (std::size_t i = 0; i < bucket_bounds.size(); ++i) {
      metric.histogram.bucket.push_back({traffic.buckets[i], bucket_bounds[i]});
    }
    seconds.metric.push_back(std::move(metric));
  }

  return {usable, in_progress, failures, seconds};
}

std::map<std::string, UpstreamStats> parse_upstream_stats(const std::string& text) {
  std::map<std::string, UpstreamStats> upstreams;
  std::map<std::string, std::size_t> next_bucket;

  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t label = line.find("{upstream=\"");
    if (label == std::string::npos) continue;

    const std::string name = line.substr(0, label);
    const std::size_t begin = line.find('"', label) + 1;
    const std::string address = line.substr(begin, line.find('"', begin) - begin);
    const std::string value = line.substr(line.rfind(' ') + 1);

    UpstreamStats& traffic = upstreams[address];
    if (name.ends_with("_usable")) traffic.is_usable = value == "1";
    if (name.ends_with("_in_progress")) traffic.in_progress = std::stoull(value);
    if (name.ends_with("_failures_total")) traffic.failures = std::stoull(value);
    if (name.ends_with("_sum")) traffic.seconds = std::stod(value);
    if (name.ends_with("_bucket")) traffic.buckets.at(next_bucket[address]++) = std::stoull(value);
  }

  return upstreams;
}

}  // namespace octet::service::app
