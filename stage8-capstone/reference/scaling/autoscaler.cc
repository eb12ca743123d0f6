#include "autoscaler.h"

#include <algorithm>
#include <numeric>

namespace octet::service {

Autoscaler::Autoscaler(const ScalingConfig& config) : config_(config) {}

/// We scale up immediately, but don't scale down until fewer servers would have sufficed for a
/// whole `stabilization_window`, which prevents an oscillating load from constantly starting and
/// stopping servers.
std::uint32_t Autoscaler::servers(const LoadReport& report, Clock::time_point now) {
  const std::uint32_t present = report.running + report.starting;
  const std::uint32_t need = needed(report);
  begin_ = std::min(begin_, now);

  // Dropping every recommendation that a later one reaches keeps the window's maximum in front.
  while (!recent_.empty() && recent_.back().servers <= need) recent_.pop_back();
  recent_.push_back({now, need});
  while (now - recent_.front().at > config_.stabilization_window) recent_.pop_front();

  const bool has_full_window = now - begin_ >= config_.stabilization_window;
  const std::uint32_t max_recommended = recent_.front().servers;
  const std::uint32_t wanted =
      need > present || has_full_window ? max_recommended : std::max(max_recommended, present);
  return std::clamp(wanted, config_.min_servers, config_.max_servers);
}

/// Since a silent server might be too busy to report, we assume that it runs at the average or the
/// target utilization, whichever is higher. If no server has reported, we keep the current number.
std::uint32_t Autoscaler::needed(const LoadReport& report) const {
  const std::uint32_t present = report.running + report.starting;
  if (report.busy_percent.empty()) return present;

  const auto sum =
      std::accumulate(report.busy_percent.begin(), report.busy_percent.end(), std::uint64_t{0});
  const std::uint64_t reported = report.busy_percent.size();
  const std::uint64_t silent = report.running - reported;
  const std::uint64_t silent_at_target = silent * config_.target_percent;
  const std::uint64_t load = sum + std::max(silent * sum / reported, silent_at_target);
  // Round up, so that the average server stays at or below the target.
  return static_cast<std::uint32_t>((load + config_.target_percent - 1) / config_.target_percent);
}

}  // namespace octet::service
