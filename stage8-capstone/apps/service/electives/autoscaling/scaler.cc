#include "stage8-capstone/apps/service/electives/autoscaling/scaler.h"

#include <chrono>
#include <exception>

#include "runtime/crash/reporter.h"

namespace octet::service::app {
namespace {

constexpr double full_load = 8;  // concurrent requests that make a frontend 100% busy
constexpr ScalingConfig scaling{
    .min_servers = 2, .max_servers = 6, .stabilization_window = std::chrono::seconds(15)};

}  // namespace

void Scaler::set_on(bool is_on) {
  is_on_ = is_on;
  autoscaler_.reset();
  problem_.clear();
}

std::optional<std::string> Scaler::next_action(const Fleet& fleet, const Scraper& scraper) {
  if (!is_on_) return std::nullopt;

  LoadReport report;
  std::string newest;
  for (const auto& server : fleet.tier("frontends")) {
    if (server->is_drained || !server->is_up()) continue;
    newest = server->name;
    ++(server->is_new ? report.starting : report.running);
    if (server->is_new) continue;

    const double load = scraper.traffic(*server)["load"];
    report.busy_percent.push_back(static_cast<std::uint32_t>(100 * load / full_load));
  }

  try {
    if (!autoscaler_) autoscaler_ = make_autoscaler(scaling);
    const std::uint32_t desired = autoscaler_->servers(report, Clock::now());
    const std::uint32_t present = report.running + report.starting;
    if (desired > present) return "/add/frontends";
    if (desired < present) return "/remove/" + newest;
  } catch (const std::exception& error) {
    is_on_ = false;
    problem_ = report_exception(error).value_or(error.what());
  }
  return std::nullopt;
}

}  // namespace octet::service::app
