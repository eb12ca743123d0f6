#include "stage8-capstone/apps/service/balancer.h"

#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "runtime/http/server.h"
#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/service/observing/request_counter.h"
#include "stage8-capstone/apps/service/observing/tracer.h"
#include "stage8-capstone/apps/service/observing/upstream_stats.h"
#include "stage8-capstone/apps/service/parts.h"
#include "stage8-capstone/apps/service/tls/terminator.h"
#include "stage8-capstone/demo/algorithms.h"
#include "stage8-capstone/demo/event_loop.h"

namespace octet::service::demo {
namespace {

/// The upstreams and the algorithm of a text like that of POST /upstreams.
ProxyConfig config_of(const std::string& text) {
  const nlohmann::json json = nlohmann::json::parse(text);
  const auto name = json.at("algorithm").get<std::string>();
  const auto algorithm = algorithms().find(name);
  if (algorithm == algorithms().end()) throw std::runtime_error("no algorithm is called " + name);
  ProxyConfig config{.algorithm = algorithm->second};
  for (const nlohmann::json& upstream : json.at("upstreams")) {
    const auto port = upstream.at("port").get<std::uint16_t>();
    const Host host{.id = port, .weight = upstream.at("weight").get<std::uint32_t>()};
    config.upstreams.push_back({.host = host, .endpoint = loopback(port)});
  }
  return config;
}

/// The id of an upstream is its port.
http::Response page_of(const AnyProxy& proxy, std::map<NodeId, UpstreamStats> traffic,
                       Metrics all) {
  std::map<std::uint16_t, UpstreamStats> upstreams;
  for (const UpstreamState& state : proxy.upstreams()) {
    traffic[state.host].is_usable = state.is_usable;
    traffic[state.host].in_progress = state.in_progress;
    upstreams.emplace(static_cast<std::uint16_t>(state.host.value), traffic[state.host]);
  }
  for (const auto& family : metrics_of(upstreams)) all.push_back(family);
  return metrics_page(all);
}

}  // namespace

void run_balancer(const BalancerOptions& options) {
  asio::io_context io(1);
  Tracer tracer(io, options.name, options.collector);
  std::map<NodeId, UpstreamStats> traffic;
  RequestCounter requests;
  ProxyConfig config = config_of(options.upstreams);
  if (tracing_part.is_written()) {
    config.on_attempt = [&](const Attempt& attempt) {
      traffic[attempt.host].add(attempt.end - attempt.begin, attempt.outcome == Outcome::failure);
      requests.add(attempt.span.trace_id, attempt.outcome == Outcome::failure, attempt.end);
      tracer.finish(attempt, std::to_string(attempt.host.value));
    };
  }
  const auto proxy = make_proxy(io, loopback(options.port), config);
  if (!options.tls.empty()) {
    terminate_tls({io, loopback(https_port(options.port))},
                  {.certificate = {options.tls}, .server = loopback(options.port)});
  }

  // If something throws, http::Server puts the reason into the response.
  const auto answer = [&](const http::Request& request) -> asio::awaitable<http::Response> {
    if (request.target == "/metrics") {
      co_return page_of(*proxy, traffic, requests.metrics(options.name, Clock::now()));
    }
    if (request.target != "/upstreams" || request.method != "POST") {
      co_return http::Response{.status = 404};
    }
    const ProxyConfig changed = config_of(request.body);
    proxy->set_upstreams(changed.upstreams, changed.algorithm);
    co_return http::Response();
  };
  const http::Server control(io, loopback(options.control), answer);
  run_until_stopped(io);
}

}  // namespace octet::service::demo
