#include "stage8-capstone/apps/service/fleet.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <iterator>
#include <nlohmann/json.hpp>
#include <utility>

#include "stage8-capstone/apps/service/database_tier.h"
#include "stage8-capstone/apps/service/parts.h"
#include "stage8-capstone/demo/algorithms.h"

namespace octet::service::demo {
namespace {

using Words = std::vector<std::string>;

constexpr int initial_instances = 3;  // of a server, at the start
constexpr int max_instances = 6;      // more do not fit on the dashboard
constexpr int delay_ms = 200;         // of a slow server

/// The ports of the servers of a tier: 18,010 and so on for tier 1.
std::uint16_t port_of(int tier, int server) {
  return static_cast<std::uint16_t>(fleet_port + 10 * tier + server);
}

/// The ports for their settings: 18,110 and so on for tier 1.
std::uint16_t control_port_of(int tier, int server) {
  return port_of(10 + tier, server);
}

/// The port at which a frontend finds the backends. Without part 8d, it asks one of them directly.
std::uint16_t backends_of(int frontend) {
  return proxy_part.is_written() ? port_of(2, 0)
                                 : port_of(3, 1 + (frontend - 1) % initial_instances);
}

/// "group-2a" for the first server of group 2.
std::string server_name(std::uint32_t group, int server) {
  return group_name(group) + static_cast<char>('a' + server - 1);
}

}  // namespace

Fleet::Fleet(asio::io_context& io, const FleetConfig& config) : io_(io), config_(config) {
  if (config_.database == "postgres") {
    add_postgres();
  } else {
    add_database();
  }
  for (int i = 1; i <= initial_instances; ++i) add_instance("backends");
  add_balancer("balancer-2", port_of(2, 0), "backends");
  if (!config_.kv_server.empty() || !config_.starts_servers) add_caches();
  for (int i = 1; i <= initial_instances; ++i) add_instance("frontends");
  add_balancer("balancer-1", config.port, "frontends");
}

/// Three servers or controllers of the store, and a client of it for each backend. The client finds
/// the leader.
void Fleet::add_database() {
  for (int i = 1; i <= initial_instances; ++i) {
    if (is_sharded()) {
      add_node(i, fmt::format("controller-{}", i), "controllers");
    } else {
      add_node(i, fmt::format("database-{}", i), "database");
    }
  }
  for (int i = 1; i <= initial_instances; ++i) {
    const std::string name = fmt::format("gateway-{}", i);
    Words command = node_command(config_.kv_gateway, 100 + i, port_of(8, i), name);
    command.insert(command.end(), {"--serve", std::to_string(port_of(4, i))});
    add({.name = name, .tier = "gateways", .port = port_of(4, i), .command = std::move(command)});
  }
}

void Fleet::start_group(std::uint32_t group) {
  for (int i = 1; i <= initial_instances; ++i) {
    add_node(initial_instances * static_cast<int>(group) + i, server_name(group, i),
             group_name(group));
  }
}

/// A group gets shards only when a majority has run, and each majority has one of these servers.
bool Fleet::has_run(std::uint32_t group) const {
  return exists(config_.data / server_name(group, 1)) ||
         exists(config_.data / server_name(group, 2));
}

void Fleet::add_node(int id, const std::string& name, const std::string& tier) {
  const std::uint16_t control = node_port(20 + id);
  add({.name = name,
       .tier = tier,
       .port = node_port(id),
       .view = control,
       .command = node_command(config_.kv_node, id, control, name)});
}

/// Each node knows the ports of all others, even of groups that have never run.
Words Fleet::node_command(const std::filesystem::path& program, int id, std::uint16_t control,
                          const std::string& name) const {
  Words command = {program,
                   "--id",
                   std::to_string(id),
                   "--control",
                   std::to_string(control),
                   "--data",
                   config_.data / name,
                   "--nodes"};
  const int node_count = initial_instances * (is_sharded() ? 1 + static_cast<int>(max_groups) : 1);
  for (int i = 1; i <= node_count; ++i) command.push_back(fmt::format("{}={}", i, node_port(i)));
  command.emplace_back("--clients");
  for (int i = 1; i <= initial_instances; ++i)
    command.push_back(fmt::format("{}={}", 100 + i, port_of(6, i)));
  return command;
}

/// The sharded store has more nodes than fit between the ports of two tiers.
std::uint16_t Fleet::node_port(int id) const {
  return port_of(is_sharded() ? 14 : 5, id);
}

/// Three PostgreSQL servers, and a balancer for all backends.
void Fleet::add_postgres() {
  postgres::Layout layout;
  layout.port = port_of(4, 0);
  layout.prepare(config_.data);
  for (const Server& server : postgres::members(layout)) add(server);
}

/// Two servers of part 1b, for the sessions and the notes that all frontends share.
void Fleet::add_caches() {
  for (int i = 1; i <= 2; ++i) {
    add({.name = fmt::format("cache-{}", i),
         .tier = "caches",
         .port = port_of(9, i),
         .command = {config_.kv_server, "--port", std::to_string(port_of(9, i))},
         .degradation = "; without part 1b, frontends share no notes and keep no sessions"});
  }
}

/// The ports at which a backend finds the database. Its own gateway to the store comes first.
Fleet::Ports Fleet::databases_of(int backend) const {
  if (config_.database == "postgres") return {port_of(4, 0)};
  Ports ports;
  for (int i = 0; i < initial_instances; ++i)
    ports.push_back(port_of(4, 1 + (backend - 1 + i) % initial_instances));
  return ports;
}

/// A new server gets the first free name. Frontends talk to the balancer of the backends, and
/// backends to the database.
bool Fleet::add_instance(const std::string& tier) {
  if (tier != "frontends" && tier != "backends") return false;
  const bool is_front = tier == "frontends";
  const std::string role = is_front ? "frontend" : "backend";
  for (int i = 1; i <= max_instances; ++i) {
    const std::string name = fmt::format("{}-{}", role, i);
    if (std::ranges::count(servers_, name, &Server::name) > 0) continue;
    const int number = is_front ? 1 : 3;
    Words command = {this_program,     "--database",
                     config_.database, role,
                     "--name",         name,
                     "--port",         std::to_string(port_of(number, i)),
                     "--control",      std::to_string(control_port_of(number, i))};
    for (const std::uint16_t next : is_front ? Ports{backends_of(i)} : databases_of(i)) {
      command.insert(command.end(), {"--next", std::to_string(next)});
    }
    add({.name = name,
         .tier = tier,
         .port = port_of(number, i),
         .control = control_port_of(number, i),
         .metrics = port_of(number, i),
         .command = std::move(command)});
    return true;
  }
  return false;
}

void Fleet::add_balancer(const std::string& name, std::uint16_t port, const std::string& tier) {
  const std::uint16_t control = control_port_of(tier == "frontends" ? 0 : 2, 0);
  add({.name = name,
       .tier = "balancers",
       .port = port,
       .control = control,
       .command = {this_program, "proxy", "--name", name, "--port", std::to_string(port),
                   "--control", std::to_string(control)},
       .upstream_tier = tier,
       .algorithm = config_.algorithm});
}

void Fleet::add(Server server) {
  servers_.push_back(std::make_shared<Server>(std::move(server)));
  if (config_.starts_servers) start(servers_.back());
}

/// A balancer knows its upstreams from the start.
void Fleet::start(const std::shared_ptr<Server>& server) {
  Words command = server->command;
  if (server->name == "balancer-1" && !config_.tls.empty()) {
    command.insert(command.end(), {"--tls", config_.tls});
  }
  server->settings.clear();
  if (!server->upstream_tier.empty()) {
    server->settings = settings_for(*server);
    command.insert(command.end(), {"--upstreams", server->settings});
  }
  server->is_paused = false;
  server->last_line.clear();
  server->settings_error.clear();
  server->failure.clear();
  server->processes = &processes_;
  const auto on_line = [this, server](const std::string& line) { on_output(*server, line); };
  const auto on_end = [server](const ExitStatus& status) {
    if (status.signal == SIGKILL) return;
    const bool is_silent = server->last_line.empty();
    server->failure = is_silent ? "it ended with " + to_string(status) : server->last_line;
  };
  processes_.start(server->name, command, {io_, on_line, on_end, Launch::Output::discard});
}

/// Prints what a server writes to stderr. Several servers of an unfinished solution need the same
/// function, and one line about it is enough.
void Fleet::on_output(Server& server, const std::string& line) {
  server.last_line = short_error(line);
  if (line != server.last_line) server.last_line += server.degradation;
  const bool is_new_line = line == server.last_line || missing_.insert(server.last_line).second;
  if (is_new_line) fmt::print(stderr, "{}: {}\n", server.name, server.last_line);
}

bool Fleet::scale_up(const std::string& tier) {
  if (!config_.starts_servers || !add_instance(tier)) return false;
  servers_.back()->is_new = true;
  return true;
}

std::string Fleet::name_at(const std::string& port) const {
  for (const auto& server : servers_) {
    if (std::to_string(server->port) == port) return server->name;
  }
  return port;
}

Fleet::Servers Fleet::tier(const std::string& name) const {
  Servers all;
  std::ranges::copy_if(servers_, std::back_inserter(all),
                       [&](const auto& server) { return server->tier == name; });
  return all;
}

bool Fleet::apply_action(const std::string& action, const std::string& name) {
  static const std::set<std::string> settings = {"slow", "fast", "drain", "undrain"};
  if (!config_.starts_servers && !settings.contains(action)) return false;
  const auto server = std::ranges::find(servers_, name, &Server::name);
  if (server == servers_.end()) return false;
  if (action != "start") return (*server)->apply_action(action);
  if (!(*server)->is_up()) start(*server);
  return true;
}

bool Fleet::set_algorithm(const std::string& balancer, const std::string& algorithm) {
  const auto server = std::ranges::find(servers_, balancer, &Server::name);
  if (server == servers_.end() || (*server)->upstream_tier.empty()) return false;
  if (!algorithms().contains(algorithm)) return false;
  (*server)->algorithm = algorithm;
  return true;
}

void Fleet::remove(const std::shared_ptr<Server>& server) {
  processes_.kill(server->name);
  std::erase(servers_, server);
}

std::string Fleet::settings_for(const Server& server) const {
  if (server.upstream_tier.empty()) return std::to_string(server.is_slow ? delay_ms : 0);
  nlohmann::json upstreams = nlohmann::json::array();
  for (const auto& upstream : upstreams_of(server)) {
    const int weight = upstream->is_drained || upstream->is_new ? 0 : 1;
    upstreams.push_back({{"port", upstream->port}, {"weight", weight}});
  }
  const nlohmann::json settings = {{"algorithm", server.algorithm}, {"upstreams", upstreams}};
  return settings.dump();
}

}  // namespace octet::service::demo
