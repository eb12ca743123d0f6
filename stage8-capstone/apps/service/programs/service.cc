// The whole service on one machine: `./lab up 8`. The same program is each of its servers.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <chrono>
#include <cstdlib>
#include <ctime>
#include <string>

#include "runtime/clock.h"
#include "runtime/http/server.h"
#include "runtime/parse.h"
#include "stage8-capstone/apps/service/application/application_server.h"
#include "stage8-capstone/apps/service/application/notes.h"
#include "stage8-capstone/apps/service/application/workers.h"
#include "stage8-capstone/apps/service/balancer.h"
#include "stage8-capstone/apps/service/dashboard/dashboard.h"
#include "stage8-capstone/apps/service/database_tier.h"
#include "stage8-capstone/apps/service/fleet.h"
#include "stage8-capstone/apps/service/observing/collector.h"
#include "stage8-capstone/apps/service/parts.h"
#include "stage8-capstone/apps/service/tls/terminator.h"
#include "stage8-capstone/demo/algorithms.h"
#include "stage8-capstone/demo/event_loop.h"

namespace octet::service::demo {
namespace {

using asio::ip::tcp;

struct Options {
  std::string name;
  std::uint16_t port = 8080;
  std::uint16_t control = 0;  // for the dashboard
  std::uint16_t dashboard = 8081;
  std::string traces;                     // another collector, as HOST:PORT
  std::uint32_t max_rate = 0;             // of a client at a frontend, in requests per second
  std::string secret;                     // of all frontends
  std::vector<std::uint16_t> next = {0};  // the ports of the next tier
  unsigned service_time_ms = 0;
  std::string upstreams;
  FleetConfig fleet;
};

/// Runs a server of the application. `curl -d 200 127.0.0.1:CONTROL/delay` adds 200 ms to each of
/// its responses. No balancer passes requests to that port.
template <class Application>
void serve(asio::io_context& io, const Options& options, Application application) {
  using std::chrono::milliseconds;
  Workers workers(io, milliseconds(options.service_time_ms));
  const auto answer = [&](const http::Request& request,
                          const CallContext& context) -> asio::awaitable<http::Response> {
    co_await workers.serve();
    co_return co_await application.answer(request, context);
  };
  const auto control = [&](const http::Request& request) -> asio::awaitable<http::Response> {
    const auto ms = to_integer<unsigned>(request.body);
    if (request.target != "/delay" || !ms) {
      co_return http::Response{.status = 400, .body = "POST /delay takes milliseconds\n"};
    }
    workers.set_service_time(milliseconds(options.service_time_ms + *ms));
    co_return http::Response();
  };
  const ApplicationServer server(io, options.name, loopback(options.port),
                                 loopback(options.dashboard), answer,
                                 [&] { return application.metrics(options.name); });
  const http::Server control_server(io, loopback(options.control), control);
  run_until_stopped(io);
}

/// Listens at a port for as long as the result lives.
tcp::acceptor reserve_port(asio::io_context& io, std::uint16_t port, const std::string& hint) try {
  return {io, loopback(port)};
} catch (const std::system_error&) {
  throw std::runtime_error(fmt::format("port {} is in use: {}", port, hint));
}

tcp::endpoint resolve(asio::io_context& io, const std::string& address) {
  const std::size_t colon = address.rfind(':');
  if (colon == std::string::npos) throw std::runtime_error("--traces needs HOST:PORT");
  tcp::resolver resolver(io);
  return *resolver.resolve(address.substr(0, colon), address.substr(colon + 1)).begin();
}

/// Runs the dashboard until somebody stops it.
void run_dashboard(asio::io_context& io, const Options& options) {
  Fleet fleet(io, options.fleet);
  Dashboard dashboard(io, fleet);
  Collector collector(io, [&](const std::string& port) { return fleet.name_at(port); });
  if (!options.traces.empty()) collector.copy_to(resolve(io, options.traces));
  const auto answer = [&](const http::Request& request) -> asio::awaitable<http::Response> {
    if (auto response = collector.answer(request)) co_return std::move(*response);
    co_return co_await dashboard.answer(request);
  };
  const http::Server server(io, loopback(options.dashboard), answer);
  fmt::print(
      "the service      http://127.0.0.1:{0}\nbreak its parts  http://127.0.0.1:{1}\n"
      "follow requests  http://127.0.0.1:{1}/traces\nCtrl-C stops\n",
      options.port, options.dashboard);
  std::fflush(stdout);
  run_until_stopped(io);
}

void prepare_https(asio::io_context& io, const Options& options) {
  reserve_port(io, https_port(options.port), "choose another one with --port");
  const Certificate certificate{options.fleet.tls};
  certificate.ensure_valid(std::time(nullptr));
  fmt::print("with TLS         https://127.0.0.1:{}\nits certificate  {}\n",
             https_port(options.port), proximate(certificate.file()).string());
}

void start_all(asio::io_context& io, const Options& options) {
  if (options.fleet.data.empty()) throw std::runtime_error("start the service with: ./lab up 8");
  print_missing_parts();
  const tcp::acceptor instance_lock =
      reserve_port(io, fleet_port, "stop the other ./lab up 8 first");
  for (const std::uint16_t port : {options.port, options.dashboard}) {
    reserve_port(io, port, "choose another one with --port");
  }
  if (!options.fleet.tls.empty()) prepare_https(io, options);
  // All servers run this program, and find these options in their environment.
  setenv("OCTET_DASHBOARD", std::to_string(options.dashboard).c_str(), 1);
  setenv("OCTET_MAX_RATE", std::to_string(options.max_rate).c_str(), 1);
  if (!options.fleet.kv_server.empty()) setenv("OCTET_SECRET", random_id().c_str(), 1);
  run_dashboard(io, options);
}

}  // namespace
}  // namespace octet::service::demo

int main(int argc, char** argv) try {
  using namespace octet::service::demo;
  CLI::App app("A notebook in three balanced tiers. ./lab up 8 starts it with the right options.");
  Options options;
  app.add_option("--port", options.port, "for browsers")->capture_default_str();
  app.add_option("--dashboard", options.dashboard, "for you")
      ->envname("OCTET_DASHBOARD")
      ->capture_default_str();
  app.add_option("--traces", options.traces,
                 "send a copy of all traces to this collector: HOST:PORT");
  app.add_option("--max-rate", options.max_rate,
                 "requests per second that a frontend accepts from one client; 0: any")
      ->envname("OCTET_MAX_RATE");
  app.add_option("--kv-node", options.fleet.kv_node,
                 "a server of the store of stage 4, or of part 5h");
  app.add_option("--kv-gateway", options.fleet.kv_gateway, "its port for programs");
  app.add_option("--kv-server", options.fleet.kv_server, "a cache: the server of part 1b");
  app.add_option("--secret", options.secret, "of all frontends; without it, they use no caches")
      ->envname("OCTET_SECRET");
  app.add_option("--data", options.fleet.data, "the folder of the database");
  app.add_option("--tls", options.fleet.tls, "serve HTTPS too, with a certificate in this folder");
  app.add_option("--algorithm", options.fleet.algorithm, "how the balancers choose a server")
      ->check(CLI::IsMember(algorithms()))
      ->capture_default_str();
  CLI::Option* const database =
      app.add_option("--database", options.fleet.database, "what stores the notes")
          ->check(CLI::IsMember({"store", "shards", "postgres"}))
          ->capture_default_str();
  const auto run_postgres = postgres::add_commands(app);
  for (const char* const role : {"frontend", "backend"}) {
    CLI::App* const server = app.add_subcommand(role, "one server");
    server->add_option("--name", options.name, "its name");
    server->add_option("--port", options.port, "its port");
    server->add_option("--control", options.control, "the port of its operator");
    server->add_option("--next", options.next,
                       "a port of the next tier; a backend can have several");
    server->add_option("--service-time", options.service_time_ms,
                       "the ms that each request takes, as if the server waited for a disk");
  }
  CLI::App* const proxy = app.add_subcommand("proxy", "one balancer");
  proxy->add_option("--name", options.name, "its name");
  proxy->add_option("--port", options.port, "its port");
  proxy->add_option("--control", options.control, "the port of its operator");
  proxy->add_option("--tls", options.fleet.tls, "the folder of its certificate, for HTTPS");
  proxy->add_option("--upstreams", options.upstreams, "its servers, as in POST /upstreams");
  app.add_subcommand("dashboard", "the dashboard alone, for servers that run already")
      ->excludes(database);
  CLI11_PARSE(app, argc, argv);
  options.fleet.port = options.port;
  asio::io_context io(1);
  std::vector<tcp::endpoint> next;
  for (const std::uint16_t port : options.next) next.push_back(loopback(port));
  if (app.got_subcommand("frontend")) {
    Caches caches(io, loopback(options.dashboard), options.secret);
    serve(io, options, Frontend(io, next.front(), caches, options.max_rate));
  } else if (app.got_subcommand("backend")) {
    const bool is_store = options.fleet.database != "postgres";
    serve(io, options,
          Backend(is_store ? make_kv_repository(io, next) : make_sql_repository(io, next.front())));
  } else if (app.got_subcommand("proxy")) {
    run_balancer({.name = options.name,
                  .collector = loopback(options.dashboard),
                  .port = options.port,
                  .control = options.control,
                  .tls = options.fleet.tls,
                  .upstreams = options.upstreams});
  } else if (app.got_subcommand("dashboard")) {
    options.fleet.starts_servers = false;
    run_dashboard(io, options);
  } else if (!run_postgres()) {
    start_all(io, options);
  }
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 1;
}
