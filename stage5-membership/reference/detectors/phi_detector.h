#pragma once

#include <deque>

#include "stage5-membership/api/detectors.h"

namespace octet::membership {

/// Says how sure it is that a node has crashed, from the times of its heartbeats.
class PhiDetector {
 public:
  /// The first silence begins now.
  PhiDetector(const PhiConfig& config, Time now);

  /// A heartbeat has arrived.
  void heartbeat(Time now);

  /// 1 means that a live node is silent for this long once in 10 times, 2 once in 100 times, and so
  /// on.
  double phi(Time now) const;

 private:
  PhiConfig config_;
  std::deque<Duration> intervals_;  // the latest ones, never empty
  Time last_heartbeat_;
};

}  // namespace octet::membership
