#include "stage8-capstone/apps/postgres/database_tier.h"

#include <CLI/CLI.hpp>
#include <asio/io_context.hpp>
#include <csignal>
#include <list>
#include <memory>

#include "runtime/net/options.h"
#include "runtime/process/child_process.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/postgres/processes.h"
#include "stage8-capstone/apps/service/metrics/metrics.h"

namespace octet::service::app::postgres {
namespace {

http::Response page_of_databases(const std::vector<ServerStatus>& servers) {
  using prometheus::MetricType;
  Metrics all = {
      {"octet_requests_total", "Requests forwarded to the server.", MetricType::Counter, {}},
      {"octet_primary", "Whether the server is the primary.", MetricType::Gauge, {}},
      {"octet_replication_lag_bytes",
       "Replication lag behind the primary.",
       MetricType::Gauge,
       {}}};

  for (const ServerStatus& server : servers) {
    prometheus::ClientMetric metric;
    metric.label = {{"server", server.name}};
    metric.counter.value = static_cast<double>(server.requests);
    all[0].metric.push_back(metric);

    metric.gauge.value = server.is_primary ? 1 : 0;
    all[1].metric.push_back(metric);

    metric.gauge.value = static_cast<double>(server.lag_bytes);
    all[2].metric.push_back(metric);
  }

  return metrics_page(all);
}

std::vector<Server> members(const Layout& layout) {
  std::vector<Server> all;
  for (std::uint32_t id = 1; id <= Layout::servers; ++id) {
    all.push_back({.name = layout.name_of(id),
                   .tier = "database",
                   .port = layout.port_of(id),
                   .command = {this_program, "database", "--id", std::to_string(id)}});
  }

  all.push_back({.name = "database balancer",
                 .tier = "database",
                 .port = layout.port,
                 .metrics = layout.metrics_port(),
                 .command = {this_program, "database-balancer"}});

  const std::string listen = to_string(net::Address{layout.host, layout.port});
  for (Server& member : all) {
    member.command.insert(member.command.end(),
                          {"--folder", layout.folder, "--open", "--listen", listen});
  }
  return all;
}

void run_tier(const std::filesystem::path& data, Layout layout) {
  layout.prepare(data);
  std::list<ChildProcess> processes;
  for (const Server& member : members(layout)) processes.emplace_back(Launch{member.command});

  asio::io_context io;
  run_until_stopped(io);

  for (const auto& process : processes) signal_children(process.pid(), SIGKILL);
}

}  // namespace

std::vector<Server> DatabaseTier::prepare(const std::filesystem::path& data,
                                          std::uint16_t port) const {
  Layout layout;
  layout.port = port;
  layout.prepare(data);
  return members(layout);
}

std::function<bool()> DatabaseTier::add_commands(CLI::App& app) const {
  struct Options {
    Layout layout;
    net::Address listen = net::loopback(layout.port);
    bool is_open = false;
    std::uint32_t id = 1;
    std::filesystem::path data;
  };
  const auto options = std::make_shared<Options>();

  CLI::App* const server = app.add_subcommand("database", "one PostgreSQL server");
  CLI::App* const balancer =
      app.add_subcommand("database-balancer", "the PostgreSQL load balancer");
  CLI::App* const tier =
      app.add_subcommand("databases", "only the PostgreSQL servers and their balancer");
  server->add_option("--id", options->id, "server number");

  for (CLI::App* const command : {server, balancer}) {
    command->add_option("--folder", options->layout.folder, "the folder of the databases");
  }
  tier->add_option("--data", options->data, "a folder for the databases")->required();

  for (CLI::App* const command : {server, balancer, tier}) {
    net::add_address(*command, "--listen,--port", options->listen, "the balancer's port");
    net::add_open_flag(*command, options->is_open);
  }

  return [=] {
    if (!*server) check_open_port(options->listen, options->is_open);
    options->layout.host = options->listen.host;
    options->layout.port = options->listen.port;

    if (*server) exec_server(options->layout, options->id);
    if (*balancer) run_balancer(options->layout, page_of_databases);
    if (*tier) run_tier(options->data, options->layout);
    return *server || *balancer || *tier;
  };
}

}  // namespace octet::service::app::postgres
