#pragma once

#include <deque>
#include <nlohmann/json.hpp>
#include <string>

#include "stage8-capstone/apps/service/dashboard/crowd.h"
#include "stage8-capstone/apps/service/dashboard/scraper.h"

namespace octet::service::app {

/// The last minute of traffic, for the charts. We measure it at the crowd whenever there is one.
/// Otherwise we have to ask the outer balancers, which miss any request that doesn't reach them.
class History {
 public:
  /// Labels the next sample with what an operator has done.
  void mark(const std::string& action);
  const std::string& latest_mark() const { return latest_mark_; }

  /// Call this once a second.
  void sample(const Crowd& crowd, const Fleet& fleet, const Scraper& scraper);

  /// The fraction of the crowd's requests that have failed in the last `seconds`, or 0 without any.
  double crowd_error_ratio(std::size_t seconds) const;

  /// Each sample has its "numbers" (Monitor::Stats), a "mark", and whether it "isFromCrowd".
  const std::deque<nlohmann::json>& samples() const { return samples_; }

 private:
  Monitor monitor_;  // of the crowd
  std::deque<nlohmann::json> samples_;
  std::string latest_mark_;
  bool is_mark_pending_ = false;
};

}  // namespace octet::service::app
