#include "phi_detector.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace octet::membership {
namespace {

double seconds(Duration time) {
  return std::chrono::duration<double>(time).count();
}

}  // namespace

PhiDetector::PhiDetector(const PhiConfig& config, Time now)
    : config_(config), intervals_{config.first_interval}, last_heartbeat_(now) {}

void PhiDetector::heartbeat(Time now) {
  intervals_.push_back(now - last_heartbeat_);
  if (intervals_.size() > config_.window) intervals_.pop_front();
  last_heartbeat_ = now;
}

/// We model the intervals as normally distributed, and return -log10 of the probability that an
/// interval exceeds the current silence.
double PhiDetector::phi(Time now) const {
  const auto count = static_cast<double>(intervals_.size());
  double mean = 0;
  for (const Duration interval : intervals_) mean += seconds(interval) / count;

  double variance = 0;
  for (const Duration interval : intervals_) {
    variance += std::pow(seconds(interval) - mean, 2) / count;
  }

  const double deviation = std::max(std::sqrt(variance), seconds(config_.min_deviation));
  const double y = (seconds(now - last_heartbeat_) - mean) / deviation;

  // Approximate the tail probability as 1 / (1 + e^x) (Bowling et al. 2009). Computing the
  // logarithm directly gives a finite result even when the probability would underflow a double.
  const double x = 1.5976 * y + 0.07056 * y * y * y;
  return (std::max(x, 0.0) + std::log1p(std::exp(-std::abs(x)))) / std::numbers::ln10;
}

}  // namespace octet::membership
