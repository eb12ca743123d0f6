#include "stage8-capstone/apps/service/dashboard/scraper.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <chrono>

#include "runtime/http/client.h"
#include "runtime/tcp/spawn.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/security/control_port.h"

namespace octet::service::app {
namespace {

constexpr Clock::duration scrape_interval = std::chrono::seconds(1);
constexpr Clock::duration scrape_timeout = std::chrono::milliseconds(500);

/// Sends a request to one of a server's ports, returning nullopt if the server is unavailable.
asio::awaitable<std::optional<http::Response>> ask(asio::io_context& io, const Server& server,
                                                   std::uint16_t port,
                                                   const http::Request& request) {
  if (port == 0 || !server.is_running()) co_return std::nullopt;

  http::Client client(io, net::Address{server.host, port});
  co_return co_await client.ask(request, scrape_timeout);
}

std::optional<nlohmann::json> json_of(const std::optional<http::Response>& response) {
  if (!response || response->status != 200) return std::nullopt;

  auto json = nlohmann::json::parse(response->body, nullptr, /*allow_exceptions=*/false);
  if (!json.is_object()) return std::nullopt;
  return json;
}

}  // namespace

Scraper::Scraper(asio::io_context& io, Fleet& fleet) : io_(io), fleet_(fleet) {
  asio::co_spawn(io, watch(), tcp::rethrow);
}

/// If a server is still starting and does not respond, we will retry in the next round.
asio::awaitable<void> Scraper::push_settings() {
  const Fleet::Servers servers = fleet_.servers();
  for (const auto& server : servers) {
    if (!server->is_up()) server->settings.clear();  // resend them after a restart

    const http::Request request{.method = "POST",
                                .target = "/settings",
                                .headers = {authorization(fleet_.config().secret)},
                                .body = fleet_.settings_for(*server)};
    if (server->settings == request.body) continue;
    const auto response = co_await ask(io_, *server, server->control, request);
    if (!response) continue;

    const bool is_accepted = response->status == 200;
    server->settings_error = is_accepted ? "" : response->body;
    if (!is_accepted) continue;
    server->settings = request.body;
    server->is_new = false;
  }
}

/// Application servers aren't behind an HTTP balancer, so they report on their own cores instead.
Monitor::Stats Scraper::traffic(const Server& server) const {
  const bool is_reporter = server.is_balancer() || server.tier == "servers";
  return is_reporter ? monitor_.of_reporter(server.name) : monitor_.of_upstream(server.address());
}

Gauges::mapped_type Scraper::gauges(const Server& server) const {
  const auto gauges = gauges_.find(server.name);
  return gauges == gauges_.end() ? Gauges::mapped_type() : gauges->second;
}

nlohmann::json Scraper::status(const Server& server) const {
  const auto status = statuses_.find(server.name);
  return status == statuses_.end() ? nlohmann::json::object() : status->second;
}

asio::awaitable<std::optional<nlohmann::json>> Scraper::fetch_ledger() {
  constexpr auto unsampled = "00-00000000000000000000000000000001-0000000000000001-00";
  http::Request request{.target = "/charges"};
  request.headers.emplace_back("traceparent", unsampled);  // keeps polling out of the traces

  const std::shared_ptr<Server> provider = fleet_.tier("providers").at(0);
  co_return json_of(co_await ask(io_, *provider, provider->port, request));
}

asio::awaitable<void> Scraper::watch() {
  for (;;) {
    fleet_.refresh();
    co_await push_settings();

    Gauges gauges;
    const Fleet::Servers servers = fleet_.servers();
    for (const auto& server : servers) co_await scrape(server, gauges);
    gauges_ = std::move(gauges);

    note_idle_servers();
    co_await wait_for(scrape_interval);
  }
}

asio::awaitable<void> Scraper::scrape(std::shared_ptr<Server> server, Gauges& gauges) {
  const bool should_respond = server->control != 0 && server->is_running();
  const http::Request status_request{.target = "/status"};
  const auto status = json_of(co_await ask(io_, *server, server->control, status_request));
  statuses_[server->name] = status.value_or(nlohmann::json::object());
  silent_.erase(server->name);
  if (!status && should_respond) silent_.insert(server->name);

  in_effect_[server->name] = server->settings;
  const http::Request metrics_request{.target = "/metrics"};
  const std::uint16_t port = server->is_balancer() ? server->control : server->metrics;
  const auto metrics = co_await ask(io_, *server, port, metrics_request);
  if (!metrics || metrics->status != 200) {
    // A student's proxy fails here until it can list its upstreams.
    if (metrics && metrics->status == 500) server->settings_error = metrics->body;
    monitor_.forget(server->name);
    co_return;
  }

  read_gauges(metrics->body, gauges);
  monitor_.read(server->name, parse_upstream_stats(metrics->body), Clock::now());
}

/// We consider a drained server idle only if its balancers had the current settings when we
/// scraped them, because until then they could still send it new requests.
void Scraper::note_idle_servers() {
  const auto knows_settings = [this](const std::shared_ptr<Server>& balancer) {
    return !balancer->is_up() || in_effect_[balancer->name] == fleet_.settings_for(*balancer);
  };

  const Fleet::Servers servers = fleet_.servers();
  for (const auto& server : servers) {
    server->is_idle = server->is_drained && traffic(*server)["inProgress"] == 0 &&
                      std::ranges::all_of(fleet_.balancers_of(server->tier), knows_settings);
    if (server->is_leaving && server->is_idle) fleet_.retire(server);
  }
}

}  // namespace octet::service::app
