#include "stage8-capstone/apps/service/dashboard/history.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace octet::service::app {
namespace {

constexpr std::size_t max_samples = 60;

Monitor::Stats traffic_at_entrance(const Fleet& fleet, const Scraper& scraper) {
  Monitor::Stats all;
  for (const auto& balancer : fleet.balancers_of("frontends")) {
    for (const auto& [name, value] : scraper.traffic(*balancer)) {
      // Percentiles don't add up, but the higher one is an upper bound.
      const bool is_percentile = name == "p50" || name == "p99";
      all[name] = is_percentile ? std::max(all[name], value) : all[name] + value;
    }
  }
  return all;
}

}  // namespace

void History::mark(const std::string& action) {
  latest_mark_ = action;
  is_mark_pending_ = true;
}

void History::sample(const Crowd& crowd, const Fleet& fleet, const Scraper& scraper) {
  monitor_.read("crowd", {{"entrance", crowd.requests()}}, Clock::now());
  const Monitor::Stats numbers =
      crowd.is_present() ? monitor_.of_reporter("crowd") : traffic_at_entrance(fleet, scraper);

  samples_.push_back({{"numbers", numbers},
                      {"mark", std::exchange(is_mark_pending_, false) ? latest_mark_ : ""},
                      {"isFromCrowd", crowd.is_present()}});
  if (samples_.size() > max_samples) samples_.pop_front();
}

double History::crowd_error_ratio(std::size_t seconds) const {
  double requests = 0;
  double successes = 0;
  for (const nlohmann::json& sample : samples_ | std::views::reverse | std::views::take(seconds)) {
    if (sample.at("isFromCrowd") == false) continue;
    requests += sample.at("numbers").value("rate", 0.0);
    successes += sample.at("numbers").value("goodput", 0.0);
  }
  return requests > 0 ? 1 - successes / requests : 0;
}

}  // namespace octet::service::app
