#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>

#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/dashboard/monitor.h"
#include "stage8-capstone/apps/service/fleet/fleet.h"
#include "stage8-capstone/apps/service/metrics/metrics.h"

namespace octet::service::app {

/// Once a second, sends each server its settings and fetches its metrics and status.
class Scraper {
 public:
  Scraper(asio::io_context& io, Fleet& fleet);

  /// Sends the settings that have changed, without waiting for the next round.
  asio::awaitable<void> push_settings();

  /// Return the latest numbers about a server, which are empty if it hasn't responded.
  Monitor::Stats traffic(const Server& server) const;
  Gauges::mapped_type gauges(const Server& server) const;
  nlohmann::json status(const Server& server) const;

  /// Whether the server was running, but didn't respond at its control port in the latest round.
  bool is_silent(const Server& server) const { return silent_.contains(server.name); }

  /// Fetches the payment provider's ledger, such as {"35845": 1}, or returns nullopt.
  asio::awaitable<std::optional<nlohmann::json>> fetch_ledger();

 private:
  asio::awaitable<void> watch();
  asio::awaitable<void> scrape(std::shared_ptr<Server> server, Gauges& gauges);
  void note_idle_servers();

  asio::io_context& io_;
  Fleet& fleet_;
  Monitor monitor_;
  Gauges gauges_;
  std::map<std::string, nlohmann::json> statuses_;  // by server
  std::map<std::string, std::string> in_effect_;    // each server's settings when we scraped it
  std::set<std::string> silent_;
};

}  // namespace octet::service::app
