#include "stage8-capstone/apps/service/servers/stand_in_proxy.h"

#include "runtime/http/fields.h"
#include "runtime/tcp/spawn.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/web/error_page.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/probe_request.h"
#include "stage8-capstone/apps/service/web/shared_port.h"
#include "stage8-capstone/apps/service/web/web_server.h"

#include <algorithm>

namespace octet::service::app {
namespace {

Outcome outcome_of(const std::optional<http::Response>& response) {
  if (!response || response->status >= 500) return Outcome::failure;
  return response->status >= 400 ? Outcome::client_error : Outcome::success;
}

}  // namespace

StandInProxy::StandInProxy(asio::io_context& io, const asio::ip::tcp::endpoint& at,
                           const ProxyConfig& config)
    : io_(io),
      config_(config),
      routing_(config),
      server_(listen_on(io, at, config.shares_port),
              crashing_on_bugs(std::bind_front(&StandInProxy::forward, this))) {
  set_upstreams(config.upstreams, config.algorithm);
}

void StandInProxy::set_upstreams(const std::vector<Upstream>& upstreams, Algorithm algorithm) {
  config_.upstreams = upstreams;
  std::vector<Host> hosts;
  for (const auto& [host, endpoint] : upstreams) {
    hosts.push_back(host);
    if (!peers_.try_emplace(host.id, Peer{{io_, endpoint}}).second) continue;
    asio::co_spawn(io_, check_health(host.id), tcp::rethrow);
  }
  routing_.set_hosts(hosts, algorithm);
}

std::vector<UpstreamState> StandInProxy::upstreams() const {
  const std::vector<Host> usable = routing_.usable(Clock::now());
  std::vector<UpstreamState> states;
  for (const auto& [host, endpoint] : config_.upstreams) {
    states.push_back({.host = host.id,
                      .is_usable = std::ranges::contains(usable, host.id, &Host::id),
                      .in_progress = peers_.at(host.id).in_progress});
  }
  return states;
}

asio::awaitable<void> StandInProxy::check_health(NodeId host) {
  const http::Request request{.target = "/health"};
  for (;;) {
    co_await wait_for(config_.check_interval);
    const auto response = co_await peers_.at(host).client.ask(request, config_.check_interval);
    routing_.checked(host, outcome_of(response) != Outcome::failure, Clock::now());
  }
}

/// Failing over is safe because all requests of the box office are idempotent, even purchases.
asio::awaitable<http::Response> StandInProxy::forward(http::Request request) {
  const auto max_forwards =
      http::max_forwards(request.method, find_header(request.headers, "Max-Forwards").value_or(""));
  if (max_forwards == 0) co_return http::Response{.status = http::last_hop_status(request.method)};

  keep_headers(request.headers, {"Accept", "Client", "Cookie", "Via", "traceparent", "tracestate",
                                 time_left_header, timestamp_header});
  if (max_forwards) request.headers.emplace_back("Max-Forwards", std::to_string(*max_forwards - 1));
  request.headers.emplace_back("Via", "1.1 octet");
  request.headers.emplace_back("X-Forwarded-For", request.client_address);
  // We forward HEAD as GET, because our server computes Content-Length from the response's body.
  if (request.method == "HEAD") request.method = "GET";

  const std::string trace = is_probe(request) ? probe_trace_id : std::to_string(++requests_);
  const Span span{.trace_id = trace, .span_id = {}, .is_sampled = false};
  const Clock::time_point deadline = Clock::now() + config_.response_timeout;
  const Client client{visitor_of(request)};

  std::vector<NodeId> tried;
  for (Clock::time_point begin = Clock::now(); begin < deadline; begin = Clock::now()) {
    const std::optional<Routing::Route> route = routing_.pick(client, tried, begin);
    if (!route) break;
    tried.push_back(route->host);

    Peer& peer = peers_.at(route->host);
    ++peer.in_progress;
    const auto response = co_await peer.client.ask(request, deadline - begin);
    --peer.in_progress;

    const Outcome outcome = outcome_of(response);
    routing_.finished(*route, outcome, Clock::now());
    const bool is_shed = response && response->status == 429;
    config_.on_attempt({span, route->host, begin, Clock::now(), outcome, is_shed});
    if (response) co_return forwarded(*response);
  }
  co_return with_error_page(request, {.status = 503, .body = "no server has responded\n"});
}

}  // namespace octet::service::app
