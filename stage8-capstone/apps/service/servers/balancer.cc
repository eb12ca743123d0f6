#include "stage8-capstone/apps/service/servers/balancer.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/experimental/awaitable_operators.hpp>
#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <system_error>

#include "runtime/check.h"
#include "runtime/http/json.h"
#include "runtime/http/server.h"
#include "runtime/tcp/spawn.h"
#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/api/new_traces.h"
#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/demo/algorithms.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/demo/named_upstreams.h"
#include "stage8-capstone/apps/service/electives/https/terminator.h"
#include "stage8-capstone/apps/service/electives/tracing/tracer.h"
#include "stage8-capstone/apps/service/metrics/request_counter.h"
#include "stage8-capstone/apps/service/metrics/upstream_stats.h"
#include "stage8-capstone/apps/service/security/control_port.h"
#include "stage8-capstone/apps/service/servers/orderly_stop.h"
#include "stage8-capstone/apps/service/servers/stand_in_proxy.h"
#include "stage8-capstone/apps/service/stages/5-swim/membership.h"
#include "stage8-capstone/apps/service/stages/crashes.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/probe_request.h"
#include "stage8-capstone/apps/service/web/shared_port.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {
namespace {

/// During a spike, over a thousand requests wait inside the box office. With a lower limit they
/// would queue in the proxy instead, where the box office's admission control cannot see them.
constexpr std::size_t max_upstream_connections = 2048;

/// With only a few requests in progress, chance alone often puts a frontend above the usual 125% of
/// its share, and each time a visitor would be sent elsewhere. The bound has to stay below 300%,
/// however, or one of three frontends could take every request.
constexpr std::uint32_t max_load_percent = 250;

constexpr std::chrono::seconds upstream_timeout(3);
constexpr std::chrono::milliseconds takeover_interval(200);

/// Whether an attempt counts toward goodput. To a user, a rejection or a late response is as
/// useless as a server error, even though neither makes the upstream unhealthy.
bool is_served(const Attempt& attempt) {
  return attempt.outcome != Outcome::failure && !attempt.is_shed &&
         attempt.end - attempt.begin <= box_office::user_timeout;
}

class BalancerHost {
 public:
  BalancerHost(asio::io_context& io, const Options& options)
      : io_(io),
        options_(options),
        control_(options.control, options.fleet.secret),
        tracer_(io, options.name, options.dashboard),
        gossip_(io, {.name = options.name, .gossip = options.gossip}, options.fleet.secret),
        membership_(io, gossip_, options.fleet.pieces.membership, options.seeds),
        names_(io, [this] { update_proxy(); }),
        listed_(options.next) {
    const std::string& chosen = options.fleet.algorithm;
    set_algorithm(chosen.empty() ? default_algorithm(gossip_.is_open()) : chosen);

    membership_.on_change = [this] { update_upstreams(); };
    update_upstreams();

    on_new_trace = [this](const Span& span) { roots_.begin(span, Clock::now()); };
    asio::co_spawn(io, expire_roots(), tcp::rethrow);
  }
  ~BalancerHost() { on_new_trace = nullptr; }
  BalancerHost(const BalancerHost&) = delete;
  BalancerHost& operator=(const BalancerHost&) = delete;

  /// Starts the proxy. A student's proxy might not be able to share its port with a twin, in which
  /// case this one is a hot standby that takes over the port as soon as the twin dies.
  asio::awaitable<void> start_proxy() {
    while (!proxy_) {
      try {
        proxy_ = create_proxy();
      } catch (const std::system_error&) {
        if (!options_.shares_port) throw;
      }
      if (!proxy_) co_await wait_for(takeover_interval);
    }
  }

  /// Leaves the group and finishes the requests in progress.
  asio::awaitable<void> wind_down() {
    using asio::experimental::awaitable_operators::operator&&;
    co_await (membership_.leave() && finish_requests());
    co_await finish_requests();  // those that have arrived on open connections in the meantime
  }

  /// If this throws, http::Server returns the error message to the client.
  asio::awaitable<http::Response> answer(const http::Request& request) {
    if (const auto refusal = control_.refusal(request)) co_return *refusal;
    if (request.target == "/metrics") co_return metrics();
    if (request.target == "/status") co_return json_response(status());
    if (request.method != "POST" || request.target != "/settings") {
      co_return error_response("there is no such page", 404);
    }

    try {
      apply_settings(http::parse_untrusted_json(request.body));
    } catch (const NotWritten&) {
      throw;  // her proxy can already serve requests before it can change its upstreams
    } catch (const std::exception& error) {
      crash_if_from_solution(error);
      throw;
    }
    co_return http::Response();
  }

 private:
  std::unique_ptr<AnyProxy> create_proxy() {
    if (has_proxy_) return make_proxy(io_, endpoint_of(options_.listen), proxy_config());
    return std::make_unique<StandInProxy>(io_, endpoint_of(options_.listen), proxy_config());
  }

  /// The proxy of part 8d can't close its port without aborting its requests, so there we wait for
  /// a moment when it has none.
  asio::awaitable<void> finish_requests() {
    if (auto* const stand_in = dynamic_cast<StandInProxy*>(proxy_.get())) {
      co_await drain(stand_in->http());
    } else if (proxy_) {
      const auto is_idle = [](const UpstreamState& upstream) { return upstream.in_progress == 0; };
      co_await poll_until([&] { return std::ranges::all_of(proxy_->upstreams(), is_idle); });
    }
  }

  ProxyConfig proxy_config() {
    ProxyConfig config{.upstreams = names_.upstreams(),
                       .algorithm = algorithm_,
                       .balancer = {.seed = static_cast<std::uint64_t>(options_.control.port),
                                    .max_load_percent = max_load_percent},
                       .shares_port = options_.shares_port,
                       .max_connections = max_upstream_connections,
                       .response_timeout = upstream_timeout};
    if (!has_proxy_ || tracing_part.is_written()) {
      config.on_attempt = std::bind_front(&BalancerHost::on_attempt, this);
    }
    return config;
  }

  asio::awaitable<void> expire_roots() {
    for (;;) {
      co_await wait_for(std::chrono::seconds(1));
      roots_.expire(Clock::now());
    }
  }

  void on_attempt(const Attempt& attempt) {
    if (attempt.span.trace_id == probe_trace_id) return;

    const std::string& target = names_.target_of(attempt.host);
    traffic_[target].add(attempt.end - attempt.begin, /*has_failed=*/!is_served(attempt));
    tracer_.finish(attempt, target);
    roots_.add(attempt);

    const bool is_error = attempt.outcome == Outcome::failure || attempt.is_shed;
    requests_.add(attempt.span.trace_id, is_error, attempt.end);
  }

  void set_algorithm(const std::string& name) {
    if (!algorithms().contains(name)) throw std::runtime_error("unknown algorithm: " + name);

    algorithm_crash_ = failure_of(algorithms().at(name));
    algorithm_ = algorithm_crash_ ? Algorithm::round_robin : algorithms().at(name);
    algorithm_name_ = name;
  }

  void apply_settings(const nlohmann::json& settings) {
    set_algorithm(settings.at("algorithm").get<std::string>());

    // We remember the weight of a removed frontend, which is a member for a few more seconds.
    listed_.clear();
    for (const auto& weight : settings.at("weights").items()) {
      listed_.push_back(net::parse_address(weight.key()));
      weights_[weight.key()] = weight.value().get<std::uint32_t>();
    }
    update_upstreams();
  }

  void update_upstreams() {
    std::vector<net::Address> addresses;
    for (const Contact& frontend : membership_.frontends()) {
      addresses.push_back({frontend.gossip.host, frontend.http_port});
    }
    if (addresses.empty()) addresses = listed_;

    std::vector<NamedUpstreams::Target> targets;
    for (const net::Address& address : addresses) {
      const auto weight = weights_.find(to_string(address));
      targets.push_back({address, weight == weights_.end() ? 1 : weight->second});
    }
    names_.set_targets(targets);
    update_proxy();
  }

  void update_proxy() {
    if (proxy_) proxy_->set_upstreams(names_.upstreams(), algorithm_);
  }

  /// Aggregates the upstreams that were resolved from the same name.
  http::Response metrics() {
    if (!proxy_) return error_response("this balancer is on standby", 503);

    std::map<std::string, UpstreamStats> upstreams;
    for (const UpstreamState& state : proxy_->upstreams()) {
      const std::string& target = names_.target_of(state.host);
      const auto [entry, is_first] = upstreams.emplace(target, traffic_[target]);
      entry->second.is_usable = state.is_usable || (!is_first && entry->second.is_usable);
      entry->second.in_progress += state.in_progress;
    }

    Metrics all = requests_.metrics(options_.name, Clock::now());
    for (const auto& family : metrics_of(upstreams)) all.push_back(family);
    return metrics_page(all);
  }

  nlohmann::json status() const {
    nlohmann::json status = {{"isStandby", !proxy_}, {"members", membership_.statuses()}};
    status["problems"]["5"] = membership_.sidecar().problem();
    membership_.sidecar().add_crash(status);
    if (algorithm_crash_) add_algorithm_problem(status, *algorithm_crash_);
    return status;
  }

  void add_algorithm_problem(nlohmann::json& status, const Crash& crash) const {
    constexpr int balancing_stage = 8;
    const int stage = crash.stage.value_or(balancing_stage);
    const std::string text =
        "servers take turns, because " + algorithm_name_ + " fails: " + to_string(crash);
    status["problems"][std::to_string(stage)] = text;

    if (!crash.stage || is_unwritten(crash)) return;
    status["crashes"].push_back({{"stage", stage}, {"text", text}});
  }

  asio::io_context& io_;
  const Options& options_;
  const bool has_proxy_ = proxy_part.is_written();
  ControlPort control_;

  Tracer tracer_;
  RootSpans roots_{upstream_timeout, [this](const RootSpans::Root& root) { tracer_.finish(root); }};
  RequestCounter requests_;
  std::map<std::string, UpstreamStats> traffic_;  // by the upstream's HOST:PORT

  GossipSocket gossip_;
  Membership membership_;
  NamedUpstreams names_;
  std::vector<net::Address> listed_;              // the upstreams without a membership
  std::map<std::string, std::uint32_t> weights_;  // by HOST:PORT; 1 if missing

  Algorithm algorithm_ = Algorithm::round_robin;
  std::string algorithm_name_;            // of the one that was requested
  std::optional<Crash> algorithm_crash_;  // why we use round-robin instead
  std::unique_ptr<AnyProxy> proxy_;       // null while on standby
};

void serve_https(asio::io_context& io, const Options& options) {
  const auto& [host, port] = options.listen;
  const auto plain = is_wildcard(options.listen) ? loopback(port) : endpoint_of(options.listen);
  terminate_tls(listen_on(io, net::endpoint_of({host, https_port(port)}), options.shares_port),
                {.certificate = {options.fleet.tls}, .server = plain});
}

}  // namespace

void run_balancer(const Options& options) {
  asio::io_context io(1);
  BalancerHost balancer(io, options);
  asio::co_spawn(io, balancer.start_proxy(), tcp::rethrow);
  if (!options.fleet.tls.empty()) serve_https(io, options);

  const http::Server control(io, endpoint_of(options.control),
                             std::bind_front(&BalancerHost::answer, &balancer));
  run_server(io, [&] { return balancer.wind_down(); });
}

}  // namespace octet::service::app
