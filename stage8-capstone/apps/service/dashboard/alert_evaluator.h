#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "stage8-capstone/apps/service/dashboard/history.h"
#include "stage8-capstone/apps/service/fleet/fleet.h"
#include "stage8-capstone/apps/service/metrics/alerts.h"
#include "stage8-capstone/apps/service/metrics/metrics.h"

namespace octet::service::app {

/// Computes the error ratio and p99 latency between two scrapes of an outer balancer.
Readings readings_between(const std::string& earlier, const std::string& later);

/// Evaluates the alerts once a second and prints any that fire or resolve.
class AlertEvaluator {
 public:
  AlertEvaluator(asio::io_context& io, const Fleet& fleet, const History& history);

  std::vector<std::string> firing() const { return alerts_.firing(); }

  /// Exports octet_server_up for each server, since Prometheus cannot scrape them all directly.
  Metrics metrics() const;

 private:
  asio::awaitable<void> watch();
  asio::awaitable<Readings> scrape_entrance();
  asio::awaitable<std::optional<Readings>> scrape(std::shared_ptr<Server> balancer);

  asio::io_context& io_;
  const Fleet& fleet_;
  const History& history_;
  std::map<std::string, std::deque<std::string>> scrapes_;  // by outer balancer, one per second
  Alerts alerts_;
};

}  // namespace octet::service::app
