#include "stage8-capstone/apps/service/command_line.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <functional>
#include <map>
#include <string>

#include "runtime/crash/reporter.h"
#include "runtime/net/options.h"
#include "runtime/process/descriptor_limit.h"
#include "runtime/support/exit_status.h"
#include "runtime/support/run_main.h"
#include "stage8-capstone/apps/demo/algorithms.h"
#include "stage8-capstone/apps/service/fleet/container.h"
#include "stage8-capstone/apps/service/fleet/launch.h"
#include "stage8-capstone/apps/service/fleet/sql_database.h"
#include "stage8-capstone/apps/service/hall/store_reader.h"
#include "stage8-capstone/apps/service/servers/balancer.h"
#include "stage8-capstone/apps/service/servers/web_servers.h"

namespace octet::service::app {
namespace {

CLI::Option* add_addresses(CLI::App& app, const std::string& name,
                           std::vector<net::Address>& addresses, const std::string& help) {
  const auto read = [&addresses](const std::vector<std::string>& texts) {
    for (const std::string& text : texts) addresses.push_back(net::parse_address(text));
  };
  return app.add_option_function<std::vector<std::string>>(name, read, help)
      ->type_name("[HOST:]PORT");
}

void add_service_options(CLI::App& app, Options& options) {
  FleetConfig& fleet = options.fleet;

  net::add_address(app, "--listen,--port", options.listen, "address for clients; default: 8080");
  net::add_open_flag(app, options.is_open);
  app.add_option("--tls", fleet.tls, "serve HTTPS too, with a certificate in this folder");
  app.add_option("--secret", fleet.secret, "protects the gossip, logs, caches and control ports")
      ->envname("OCTET_SECRET");
  app.add_flag("--netns", fleet.has_netns, "give each server a host in a network namespace");

  net::add_address(app, "--dashboard", options.dashboard, "dashboard address; default: 8081")
      ->envname("OCTET_DASHBOARD")
      ->take_last();  // the supervisor appends its own
  app.add_option("--dashboard-url", options.dashboard_url, "dashboard URL to use in links")
      ->envname("OCTET_DASHBOARD_URL");
  net::add_address(app, "--traces", options.traces, "send a copy of all traces to this collector");

  app.add_option("--max-rate", options.max_rate,
                 "requests per second per client at a frontend; 0 means unlimited")
      ->envname("OCTET_MAX_RATE");
  app.add_option("--algorithm", fleet.algorithm,
                 "how the balancers choose a server; default: bounded-hash for frontends, and "
                 "least-connections for gateways")
      ->check(CLI::IsMember(algorithms()));

  app.add_option("--data", fleet.data, "the folder of the database and the logs");
  std::vector<std::string> databases = {"store", "shards"};
  if (fleet.sql != nullptr) databases.emplace_back("postgres");
  app.add_option("--database", fleet.database, "where purchases are stored")
      ->check(CLI::IsMember(databases))
      ->capture_default_str();
}

/// Adds the options that name the programs of earlier stages.
void add_program_options(CLI::App& app, FleetConfig& fleet) {
  app.add_option("--kv-node", fleet.kv_node, "store replica program (stage 4 or part 5h)")
      ->envname("OCTET_KV_NODE");
  app.add_option("--kv-gateway", fleet.kv_gateway, "store client program")
      ->envname("OCTET_KV_GATEWAY");
  app.add_option("--kv-server", fleet.kv_server, "cache program (part 1b)")
      ->envname("OCTET_KV_SERVER");

  Pieces& pieces = fleet.pieces;
  app.add_option("--collector", pieces.collector, "log collector program (part 1a)")
      ->envname("OCTET_COLLECTOR");
  app.add_option("--membership", pieces.membership, "SWIM program (part 5b)")
      ->envname("OCTET_MEMBERSHIP");
  app.add_option("--books", pieces.books, "MapReduce program (parts 6a and 6b)")
      ->envname("OCTET_BOOKS");
  app.add_option("--audience", pieces.audience, "CRDT program (parts 7a and 7b)")
      ->envname("OCTET_AUDIENCE");

  app.add_option("--borrowed", fleet.borrowed_stages, "stages whose code isn't the student's")
      ->delimiter(',')
      ->envname("OCTET_BORROWED");
  app.add_option("--missing", fleet.missing_stages, "stages whose programs contain unwritten code");
}

void add_night_options(CLI::App& app, night::NightOptions& night) {
  app.add_flag("--night", night.is_from_terminal, "run one opening night, and exit");
  app.add_option("--seed", night.seed, "selects the night's customers and faults");
  app.add_option("--seconds", night.seconds, "the length of a night")->capture_default_str();
  app.add_option("--receipts", night.receipts, "the folder for the receipts of nights");
  app.add_option("--replay-with", night.command, "the command that a receipt says repeats a night");
}

void add_audit(CLI::App& app, AuditOptions& options) {
  CLI::App& audit = *app.add_subcommand("audit", "print which seats the store holds, and for whom");
  add_addresses(audit, "--next", options.store, "the store's clients")
      ->required()
      ->allow_extra_args(false);
  audit.add_option("--timeout", options.timeout_s, "seconds to wait for the store")->required();
  audit.add_option("ORDERS", options.orders, "the orders in question");
}

/// Adds a server subcommand that also accepts the program's global options.
void add_server(CLI::App& app, const char* role, Options& options) {
  CLI::App& server = *app.add_subcommand(role, "run a single server in this role")->fallthrough();
  server.add_option("--name", options.name, "server name");
  net::add_address(server, "--control", options.control, "address of the control port");
  add_addresses(server, "--next", options.next, "the servers of the next tier");
}

void add_node_options(CLI::App& server, NodeOptions& node) {
  server.add_option("--id", node.id, "node id")->required();
  server.add_option("--gateways", node.gateways, "ID=[HOST:]PORT of each gateway")->required();
  server.add_option("--servers", node.servers, "ID=[HOST:]PORT of each server")->required();
  server.add_option("--certificates", node.certificates,
                    "folder of the certificates for mutual TLS");
}

void add_servers(CLI::App& app, Options& options) {
  const auto role = [&](const char* name) -> CLI::App& { return *app.get_subcommand(name); };
  for (const char* const name : {"proxy", "frontend", "gateway", "server", "provider"}) {
    add_server(app, name, options);
  }

  for (const char* const name : {"frontend", "gateway", "server", "provider"}) {
    role(name).add_option("--service-time", options.service_time_ms,
                          "how long each request occupies a worker or core, in ms");
  }

  for (const char* const name : {"proxy", "frontend"}) {
    net::add_address(role(name), "--gossip", options.gossip, "this server's own UDP address");
    add_addresses(role(name), "--seeds", options.seeds, "the --gossip of some other members");
  }

  for (const char* const name : {"frontend", "gateway", "server"}) {
    add_addresses(role(name), "--collectors", options.collectors, "where to send the log");
    role(name).add_option("--clock-skew", options.clock_skew_ms, "added to the wall clock, in ms");
    role(name).add_flag("--no-clock", options.avoids_clock, "don't run the clock of part 2a");
  }

  role("provider").add_option("--ledger", options.ledger, "the file that records the charges");
  role("proxy").add_flag("--share-port", options.shares_port, "let a twin use the same port");
  role("frontend").get_option("--next")->required();
  net::add_address(role("frontend"), "--payments", options.payments,
                   "the payment provider, which knows each customer's seats");
  role("frontend").add_option("--hall", options.hall_key, "a number that identifies the hall");
  add_node_options(role("gateway"), options.node);
  add_node_options(role("server"), options.node);
  role("server").get_option("--next")->required();
  net::add_address(role("server"), "--payments", options.payments, "the payment provider")
      ->required();
}

/// Runs the server that the command line selects, or returns false if it selects none.
bool run_role(const CLI::App& app, const Options& options) {
  const std::map<std::string, void (*)(const Options&)> roles = {{"proxy", run_balancer},
                                                                 {"frontend", run_frontend},
                                                                 {"gateway", run_gateway},
                                                                 {"server", run_application_server},
                                                                 {"provider", run_provider}};
  for (const auto& [role, run] : roles) {
    if (!app.got_subcommand(role)) continue;
    run(options);
    return true;
  }
  return false;
}

int run(int argc, char** argv, Options& options) {
  CLI::App app("The box office on real processes. ./lab up 8 starts it with the right options.");
  AuditOptions audit;
  add_service_options(app, options);
  add_program_options(app, options.fleet);
  add_night_options(app, options.night);
  add_servers(app, options);
  add_audit(app, audit);
  std::function<bool()> run_database;
  if (options.fleet.sql != nullptr) run_database = options.fleet.sql->add_commands(app);
  app.add_subcommand("dashboard", "the dashboard alone, for the servers of compose.yaml")
      ->fallthrough()
      ->excludes(app.get_option("--database"));

  CLI::App& container =
      *app.add_subcommand("start", "one server of compose.yaml, with its usual options")
           ->fallthrough();
  container.add_option("SERVER", options.name, "a name such as frontend-1")->required();
  container
      .add_option("--certificates", options.fleet.certificates, "folder of the nodes' certificates")
      ->required();

  // The supervisor gives this option to its dashboard, along with the offset of its ports.
  const CLI::Option* const supervised =
      app.add_option("--supervised", options.fleet.port_offset)->group("");

  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  check_open_port(options.listen, options.is_open);
  raise_descriptor_limit();
  report_crashes();
  if (run_role(app, options) || (run_database && run_database())) return 0;

  if (container.parsed()) {
    options.fleet.starts_servers = false;
    exec_server(options.fleet, options.name);
  }

  if (app.got_subcommand("audit")) {
    run_audit(audit, options.fleet);
    return 0;
  }

  if (app.got_subcommand("dashboard")) {
    options.fleet.starts_servers = false;
    if (app.count("--listen") > 0) options.dashboard = options.listen;
    return run_dashboard(options);
  }

  options.fleet.listen = options.listen;
  options.fleet.is_night_only = options.night.is_from_terminal;
  options.fleet.certificates = options.fleet.data / "certificates";
  if (supervised->empty()) return run_supervisor(options, {argv + 1, argv + argc});
  return run_dashboard(options);
}

}  // namespace

int run_service(int argc, char** argv, const SqlDatabase* sql) {
  Options options;
  options.fleet.sql = sql;
  try {
    return run(argc, argv, options);
  } catch (const std::exception& error) {
    fmt::print(stderr, "{}\n",
               octet::report_exception(error).value_or(exit_status::cause_of(error)));
    if (dynamic_cast<const std::invalid_argument*>(&error) != nullptr) return 2;
    if (options.night.is_from_terminal) return static_cast<int>(night::Outcome::no_result);
    return exit_status::after(error);
  }
}

}  // namespace octet::service::app
