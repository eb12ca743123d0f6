#include "stage8-capstone/apps/service/dashboard/alert_evaluator.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <chrono>

#include "runtime/http/client.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/metrics/upstream_stats.h"

namespace octet::service::app {
namespace {

constexpr Clock::duration reading_interval = std::chrono::seconds(1);
constexpr std::size_t window_seconds = 5;
constexpr std::size_t max_scrapes = window_seconds + 1;

double error_ratio_between(const std::string& earlier, const std::string& later) {
  Gauges before;
  Gauges after;
  read_gauges(earlier, before);
  read_gauges(later, after);
  if (after.empty()) return 0;

  const std::string& balancer = after.begin()->first;
  const auto increase = [&](const char* name) {
    return after[balancer][name] - before[balancer][name];
  };
  const double requests = increase("octet_client_requests_total");
  return requests > 0 ? increase("octet_client_errors_total") / requests : 0;
}

}  // namespace

Readings readings_between(const std::string& earlier, const std::string& later) {
  std::map<std::string, UpstreamStats> before = parse_upstream_stats(earlier);
  UpstreamStats recent;
  bool has_upstream = false;
  for (const auto& [address, traffic] : parse_upstream_stats(later)) {
    recent.merge(traffic.since(before[address]));
    has_upstream |= traffic.is_usable;
  }

  // Without usable upstreams, a balancer rejects every request but records no attempts, so we
  // report an error ratio of 1 in that case.
  return {.error_ratio = has_upstream ? error_ratio_between(earlier, later) : 1,
          .p99_ms = recent.attempts() > 0 ? recent.percentile(0.99) : 0};
}

AlertEvaluator::AlertEvaluator(asio::io_context& io, const Fleet& fleet, const History& history)
    : io_(io), fleet_(fleet), history_(history) {
  asio::co_spawn(io, watch(), asio::detached);
}

Metrics AlertEvaluator::metrics() const {
  prometheus::MetricFamily all{
      "octet_server_up", "Whether the server is running.", prometheus::MetricType::Gauge, {}};
  for (const auto& server : fleet_.servers()) {
    all.metric.push_back(
        gauge(all.name, all.help, server->name, server->is_running()).metric.front());
  }
  return {all};
}

asio::awaitable<void> AlertEvaluator::watch() {
  for (;;) {
    co_await wait_for(reading_interval);

    // A balancer counts only the requests that it forwards, so a broken one reports no errors.
    Readings readings = co_await scrape_entrance();
    readings.error_ratio =
        std::max(readings.error_ratio, history_.crowd_error_ratio(window_seconds));

    for (const auto& server : fleet_.servers()) {
      if (!server->is_running()) readings.down.push_back(server->name);
    }

    for (const std::string& line : alerts_.update(readings, Clock::now())) {
      fmt::print(stderr, "{}\n", line);
    }
  }
}

/// Returns the worse readings of the two outer balancers. If neither responds, we assume that all
/// clients see errors, since there is nobody left to count them.
asio::awaitable<Readings> AlertEvaluator::scrape_entrance() {
  std::optional<Readings> worst;
  const Fleet::Servers balancers = fleet_.balancers_of("frontends");
  for (const auto& balancer : balancers) {
    const std::optional<Readings> readings = co_await scrape(balancer);
    if (!readings) continue;

    if (!worst) worst.emplace();
    worst->error_ratio = std::max(worst->error_ratio, readings->error_ratio);
    worst->p99_ms = std::max(worst->p99_ms, readings->p99_ms);
  }
  co_return worst.value_or(Readings{.error_ratio = 1});
}

asio::awaitable<std::optional<Readings>> AlertEvaluator::scrape(std::shared_ptr<Server> balancer) {
  http::Client client(io_, balancer->control_address());
  const http::Request request{.target = "/metrics"};
  const auto response = co_await client.ask(request, reading_interval);

  std::deque<std::string>& scrapes = scrapes_[balancer->name];
  if (!response) {
    scrapes.clear();
    co_return std::nullopt;
  }
  if (response->status != 200) co_return Readings();  // on standby, or upstreams() is unwritten

  scrapes.push_back(response->body);
  if (scrapes.size() > max_scrapes) scrapes.pop_front();
  co_return readings_between(scrapes.front(), scrapes.back());
}

}  // namespace octet::service::app
