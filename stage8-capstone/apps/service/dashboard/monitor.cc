#include "stage8-capstone/apps/service/dashboard/monitor.h"

#include <chrono>
#include <cmath>
#include <utility>

namespace octet::service::demo {
namespace {

constexpr std::size_t max_history = 60;

/// `recent` has only the attempts of the last `seconds`.
Monitor::Numbers numbers_of(const Traffic& traffic, const Traffic& recent, double seconds) {
  Monitor::Numbers numbers{{"rate", std::round(static_cast<double>(recent.attempts()) / seconds)},
                           {"load", recent.seconds / seconds},  // the mean number in progress
                           {"inProgress", static_cast<double>(traffic.in_progress)},
                           {"failures", static_cast<double>(traffic.failures)}};
  if (recent.attempts() == 0) return numbers;
  numbers["p50"] = recent.percentile(0.5);
  numbers["p99"] = recent.percentile(0.99);
  return numbers;
}

}  // namespace

void Monitor::read(std::uint16_t balancer, const std::string& metrics, Clock::time_point now) {
  forget(balancer);
  Report& report = reports_[balancer];
  const double seconds = std::chrono::duration<double>(now - report.at).count();
  Report next{.at = now, .upstreams = read_traffic(metrics)};
  Traffic all;
  Traffic all_recent;
  for (const auto& [port, traffic] : next.upstreams) {
    const Traffic recent = traffic.since(report.upstreams[port]);
    numbers_[port] = numbers_of(traffic, recent, seconds);
    numbers_[port]["usable"] = traffic.is_usable ? 1 : 0;
    all.merge(traffic);
    all_recent.merge(recent);
  }
  numbers_[balancer] = numbers_of(all, all_recent, seconds);
  report = std::move(next);
}

void Monitor::forget(std::uint16_t balancer) {
  numbers_.erase(balancer);
  for (const auto& [port, traffic] : reports_[balancer].upstreams) numbers_.erase(port);
}

Monitor::Numbers Monitor::numbers(std::uint16_t server) const {
  const auto known = numbers_.find(server);
  return known == numbers_.end() ? Numbers() : known->second;
}

void Monitor::remember(std::uint16_t balancer, const std::string& mark) {
  history_.push_back({.numbers = numbers(balancer), .mark = mark});
  if (history_.size() > max_history) history_.pop_front();
}

}  // namespace octet::service::demo
