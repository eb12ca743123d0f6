#include "stage8-capstone/apps/service/metrics/alerts.h"

#include <fmt/format.h>

namespace octet::service::app {
namespace {

/// Maps the name of each alert whose condition holds to the details printed after that name.
std::map<std::string, std::string> conditions_in(const Readings& readings) {
  std::map<std::string, std::string> conditions;
  if (readings.error_ratio > Alerts::max_error_ratio) {
    conditions["ClientsSeeErrors"] = fmt::format(" ({:.0f} %)", 100 * readings.error_ratio);
  }
  if (readings.p99_ms > Alerts::max_p99_ms) {
    conditions["ClientsWait"] = fmt::format(" (p99 {:.0f} ms)", readings.p99_ms);
  }
  for (const std::string& server : readings.down) conditions["ServerIsDown " + server] = "";
  return conditions;
}

}  // namespace

std::vector<std::string> Alerts::update(const Readings& readings, Clock::time_point now) {
  const auto conditions = conditions_in(readings);

  std::vector<std::string> lines;
  for (const auto& [name, alert] : alerts_) {
    if (alert.is_firing && !conditions.contains(name)) lines.push_back("alert resolved: " + name);
  }
  std::erase_if(alerts_, [&](const auto& entry) { return !conditions.contains(entry.first); });

  for (const auto& [name, words] : conditions) {
    Alert& alert = alerts_.try_emplace(name, Alert{.since = now}).first->second;
    alert.text = name + words;
    if (alert.is_firing || now - alert.since < hold_time) continue;

    alert.is_firing = true;
    lines.push_back("alert fires: " + alert.text);
  }

  return lines;
}

std::vector<std::string> Alerts::firing() const {
  std::vector<std::string> texts;
  for (const auto& [name, alert] : alerts_) {
    if (alert.is_firing) texts.push_back(alert.text);
  }
  return texts;
}

}  // namespace octet::service::app
