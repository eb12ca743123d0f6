#include "stage8-capstone/apps/service/servers/web_servers.h"

#include <chrono>
#include <functional>
#include <nlohmann/json.hpp>

#include "runtime/http/json.h"
#include "runtime/http/server.h"
#include "runtime/net/resolve.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/fleet/sql_database.h"
#include "stage8-capstone/apps/service/security/control_port.h"
#include "stage8-capstone/apps/service/servers/frontend.h"
#include "stage8-capstone/apps/service/servers/orderly_stop.h"
#include "stage8-capstone/apps/service/stages/5-swim/membership.h"
#include "stage8-capstone/apps/service/stages/8-box-office/gateway_host.h"
#include "stage8-capstone/apps/service/stages/8-box-office/payment_provider.h"
#include "stage8-capstone/apps/service/stages/8-box-office/server_host.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/web_server.h"
#include "stage8-capstone/apps/service/web/workers.h"

namespace octet::service::app {
namespace {

using Reply = asio::awaitable<http::Response>;

/// How many requests a web server handles at a time, if it has a service time.
constexpr std::size_t web_workers = 8;

/// What distinguishes one kind of server from another.
struct Role {
  WebServer::Handler answer;
  std::function<Metrics()> metrics = {};
  std::function<nlohmann::json()> status = [] { return nlohmann::json::object(); };
  std::function<void(const nlohmann::json&)> apply_settings = [](const nlohmann::json&) {};

  /// Runs after SIGTERM, while the server still accepts requests.
  std::function<asio::awaitable<void>()> leave = {};
  const OrderLog* log = nullptr;  // shipped before the server exits
};

void serve(asio::io_context& io, const Options& options, Workers& workers, const Role& role) {
  const ControlPort port(options.control, options.fleet.secret);
  const auto control = [&](const http::Request& request) -> Reply {
    if (const auto refusal = port.refusal(request)) co_return *refusal;
    if (request.target == "/status") co_return json_response(role.status());
    if (request.method != "POST" || request.target != "/settings") {
      co_return error_response("there is no such page", 404);
    }

    const nlohmann::json settings = http::parse_untrusted_json(request.body);
    const unsigned service_time_ms = options.service_time_ms + settings.value("delay_ms", 0U);
    workers.set_service_time(std::chrono::milliseconds(service_time_ms));
    role.apply_settings(settings);
    co_return http::Response();
  };

  WebServer server(io, options.name, endpoint_of(options.listen), options.dashboard, role.answer,
                   role.metrics);
  if (options.is_open) server.http().open_to_network();
  const http::Server control_server(io, endpoint_of(options.control), control);

  run_server(io, [&]() -> asio::awaitable<void> {
    if (role.leave) co_await role.leave();
    co_await drain(server.http());
    if (role.log != nullptr) co_await poll_until([&] { return role.log->is_shipped(); });
  });
}

/// Like serve(), for a server in which each HTTP request occupies a worker.
void serve_requests(asio::io_context& io, const Options& options, Role role) {
  Workers workers(io, web_workers, std::chrono::milliseconds(options.service_time_ms));
  const WebServer::Handler answer = role.answer;
  role.answer = [&](const http::Request& request, const CallContext& context) -> Reply {
    co_await workers.serve();
    co_return co_await answer(request, context);
  };
  serve(io, options, workers, role);
}

OrderLogOptions log_options(const Options& options) {
  const bool has_clock = !options.avoids_clock && clock_part.is_written();
  return {.server = options.name,
          .collectors = options.collectors,
          .secret = options.fleet.secret,
          .stamper = has_clock ? make_stamper() : nullptr,
          .skew_ms = options.clock_skew_ms};
}

/// Problems are listed by the stage whose code has them, except for one that is no stage's fault.
nlohmann::json status_of(const OrderLog& log) {
  return {
      {"problems",
       {{"1", log.shipping_problem()}, {"2", log.clock_problem()}, {"skew", log.skew_problem()}}}};
}

/// A frontend's place in the gossip group.
class FrontendGossip {
 public:
  FrontendGossip(asio::io_context& io, const Options& options)
      : socket_(io, {options.name, options.gossip, options.listen.port}, options.fleet.secret),
        membership_(io, socket_, options.fleet.pieces.membership, options.seeds),
        audience_(io, socket_, options.fleet.pieces.audience, [this] { return peers(); }) {}

  Audience& audience() { return audience_; }
  asio::awaitable<void> leave() { return membership_.leave(); }

  void apply_settings(const nlohmann::json& settings) {
    socket_.set_partitioned(settings.value("is_partitioned", false));
    if (!settings.contains("peers")) return;

    listed_peers_.clear();
    for (const nlohmann::json& peer : settings.at("peers")) {
      const net::Address address = net::parse_address(peer.get<std::string>());
      listed_peers_.push_back({.gossip = address, .http_port = socket_.own().http_port});
    }
  }

  void add_status(nlohmann::json& status) const {
    status["isPartitioned"] = socket_.is_partitioned();
    status["members"] = membership_.statuses();
    status["problems"]["5"] = membership_.sidecar().problem();
    status["problems"]["7"] = audience_.problem();
    membership_.sidecar().add_crash(status);
    audience_.sidecar().add_crash(status);

    if (const std::optional<SectionAudience> total = audience_.total()) {
      status["audience"] = {{"views", total->views}, {"watchers", total->watchers}};
    }
  }

 private:
  /// A working membership lists at least this frontend. Without one, we rely on the dashboard.
  std::vector<Contact> peers() const {
    const std::vector<Contact> members = membership_.frontends();
    return members.empty() ? listed_peers_ : members;
  }

  GossipSocket socket_;
  Membership membership_;
  Audience audience_;
  std::vector<Contact> listed_peers_;
};

}  // namespace

void run_frontend(const Options& options) {
  asio::io_context io(1);
  const Caches caches(io, options.dashboard, options.fleet.secret);
  FrontendGossip gossip(io, options);
  OrderLog log(io, log_options(options));
  Frontend frontend(io,
                    {.balancers = options.next,
                     .max_rate = options.max_rate,
                     .dashboard_url = options.dashboard_url,
                     .payments = options.payments,
                     .hall_key = options.hall_key},
                    caches, gossip.audience(), log);

  const auto status = [&] {
    nlohmann::json all = status_of(log);
    gossip.add_status(all);
    return all;
  };
  const auto apply_settings = [&](const nlohmann::json& settings) {
    gossip.apply_settings(settings);
    frontend.set_night(settings.value("is_night", false));
  };
  serve_requests(io, options,
                 {.answer = std::bind_front(&Frontend::answer, &frontend),
                  .status = status,
                  .apply_settings = apply_settings,
                  .leave = [&] { return gossip.leave(); },
                  .log = &log});
}

void run_gateway(const Options& options) {
  asio::io_context io(1);
  OrderLog log(io, log_options(options));
  GatewayHost gateway(io, options.node, log);

  const auto answer = [&](const http::Request& request, const CallContext& context) {
    return gateway.answer(request, context);
  };
  serve_requests(io, options,
                 {.answer = answer, .status = [&] { return status_of(log); }, .log = &log});
}

/// Since requests arrive as messages from gateways, the HTTP port serves only health checks and
/// metrics.
void run_application_server(const Options& options) {
  asio::io_context io(1);
  Workers cores(io, options.node.cores, std::chrono::milliseconds(options.service_time_ms));
  OrderLog log(io, log_options(options));

  const bool is_sql = options.fleet.database == "postgres";
  auto store =
      is_sql ? options.fleet.sql->connect(io, options.next.front()) : make_raft_store(options.next);
  Tracer tracer(io, options.name, options.dashboard);
  ServerHost server(io, options.node, cores, std::move(store), options.payments, log, tracer);

  const auto not_found = [](const http::Request&, const CallContext&) -> Reply {
    co_return error_response("there is no such page", 404);
  };
  const auto finish_work = [&] {
    server.stop_receiving();
    return poll_until([&] { return server.is_idle(); });
  };
  serve(io, options, cores,
        {.answer = not_found,
         .metrics = [&] { return server.metrics(options.name); },
         .status = [&] { return status_of(log); },
         .leave = finish_work,
         .log = &log});
}

void run_provider(const Options& options) {
  asio::io_context io(1);
  PaymentProvider provider(options.ledger);

  const auto answer = [&](const http::Request& request, const CallContext&) -> Reply {
    co_return provider.answer(request);
  };
  serve_requests(io, options, {.answer = answer});
}

}  // namespace octet::service::app
