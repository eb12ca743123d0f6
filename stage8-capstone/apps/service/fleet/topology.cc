#include "stage8-capstone/apps/service/fleet/topology.h"

#include <fmt/format.h>

#include "runtime/tls/certificates.h"
#include "stage8-capstone/apps/service/fleet/ports.h"
#include "stage8-capstone/apps/service/fleet/sql_database.h"

namespace octet::service::app {
namespace {

using Words = std::vector<std::string>;
using Servers = std::vector<Server>;

/// Interchangeable servers, which are numbered from 1.
struct Tier {
  const char* role;
  int count;
  ports::Range port;
  ports::Range peer_port = {};  // only for servers that run a node
  int id_offset = 0;            // added to a server's number to get its node id
  int clock_skew_ms = 0;        // of its first server

  std::string name(int number) const { return fmt::format("{}-{}", role, number); }
};

constexpr int replica_count = 3;              // per Raft group
constexpr int max_store_handler_seconds = 6;  // generous, since recovery replays the whole log
constexpr Tier store_clients{.role = "store-client",
                             .count = 3,
                             .port = ports::store_clients,
                             .peer_port = ports::store_client_peers,
                             .id_offset = 100};
constexpr Tier providers{"provider", 1, ports::providers};
constexpr Tier caches{"cache", 2, ports::caches};
constexpr Tier collectors{"collector", 2, ports::collectors};

// Real clocks differ by milliseconds. We exaggerate the skew, so that sorting a purchase's records
// by the wall clock reliably puts effects before their causes.
constexpr int skew_step_ms = 30;  // between neighbors in a tier
constexpr Tier frontends{
    .role = "frontend", .count = 3, .port = ports::frontends, .clock_skew_ms = 800};

// The numbers of gateways and servers match the simulation in part 8k. Four servers with two cores
// each, at 50 ms per request, can handle 160 requests per second.
constexpr Tier gateways{.role = "gateway",
                        .count = 2,
                        .port = ports::gateways,
                        .peer_port = ports::gateway_peers,
                        .id_offset = 200};
constexpr Tier app_servers{.role = "server",
                           .count = 4,
                           .port = ports::servers,
                           .peer_port = ports::server_peers,
                           .id_offset = 210,
                           .clock_skew_ms = -1200};
constexpr const char* work_ms = "50";

/// Each balancer has a twin, such as balancer-1b for balancer-1.
const std::array<std::string, 2> twins = {"", "b"};

Words operator+(Words words, const Words& more) {
  words.insert(words.end(), more.begin(), more.end());
  return words;
}

std::string address(const FleetConfig& config, std::uint16_t port,
                    const std::string& server = "0.0.0.0") {
  return to_string(net::Address{config.host_of(server), port});
}

/// Returns `option` followed by ID=HOST:PORT for each node in the tier.
Words members(const FleetConfig& config, const char* option, const Tier& tier) {
  Words words = {option};
  for (int i = 1; i <= tier.count; ++i) {
    const std::string peer = address(config, config.port(tier.peer_port[i]), tier.name(i));
    words.push_back(fmt::format("{}={}", tier.id_offset + i, peer));
  }
  return words;
}

/// Returns the options that identify a node. In a network namespace, we also create its
/// certificate.
Words identity(const FleetConfig& config, int id) {
  Words words = {"--id", std::to_string(id)};
  if (!config.has_hosts()) return words;

  if (config.has_netns)
    tls::make_certificates(config.certificates, {static_cast<std::uint32_t>(id)});
  return words + Words{"--certificates", config.certificates};
}

std::string store_code(const FleetConfig& config) {
  return config.is_sharded() ? "shards/ of stage 5" : "the Raft and store/ of stage 4";
}

/// Describes a replica, such as "group-2a" for the first in group 2, but leaves the command empty.
Server replica(const FleetConfig& config, int id) {
  const bool is_sharded = config.is_sharded();
  Server server{.name = fmt::format("{}-{}", is_sharded ? "controller" : "database", id),
                .tier = is_sharded ? "controllers" : "database",
                .port = config.port((is_sharded ? ports::shard_peers : ports::store_peers)[id]),
                .view = config.port(ports::replica_views[id])};
  server.node_control =
      config.port((is_sharded ? ports::shard_controls : ports::store_controls)[id]);
  server.code = store_code(config);
  if (id <= replica_count) return server;

  server.tier = group_name((id - 1) / replica_count);
  server.name = server.tier + static_cast<char>('a' + (id - 1) % replica_count);
  return server;
}

/// We give each store node the addresses of all its peers, including groups that have never run.
Words store_options(const FleetConfig& config, int id, const std::string& name, int control) {
  Words words = {"--control", std::to_string(control), "--data", config.data / name};
  words.push_back(fmt::format("--watchdog={}", max_store_handler_seconds));

  words.emplace_back("--nodes");
  for (int i = 1; i <= replica_count * (config.is_sharded() ? 1 + int{max_groups} : 1); ++i) {
    const Server peer = replica(config, i);
    words.push_back(fmt::format("{}={}", i, address(config, peer.port, peer.name)));
  }
  return words + members(config, "--clients", store_clients) + identity(config, id);
}

/// Describes a member of a tier, but leaves the command empty.
Server server_of(const FleetConfig& config, const Tier& tier, int number) {
  return {.name = tier.name(number),
          .tier = fmt::format("{}s", tier.role),
          .port = config.port(tier.port[number])};
}

Server store_client(const FleetConfig& config, int number) {
  Server server = server_of(config, store_clients, number);
  server.code = store_code(config);

  const int id = store_clients.id_offset + number;
  const int control = config.port(ports::store_client_controls[number]);
  server.command = Words{config.kv_gateway, "--open", "--serve", address(config, server.port)} +
                   store_options(config, id, server.name, control);
  return server;
}

Server cache(const FleetConfig& config, int number) {
  Server server = server_of(config, caches, number);
  server.code = "kv/ of stage 1";
  server.command = {config.kv_server, "--open", "--listen", address(config, server.port)};
  return server;
}

/// Describes the database tier. For a Raft store, it includes the store's clients, which find the
/// leader on behalf of the application servers.
Servers database(const FleetConfig& config) {
  if (config.database == "postgres") {
    return config.sql->prepare(config.data, config.port(ports::sql_balancer));
  }

  Servers all = replicas_of(config, 0);
  for (int i = 1; i <= store_clients.count; ++i) all.push_back(store_client(config, i));
  return all;
}

/// Describes a server that runs this program in the role of its tier.
Server web_server(const FleetConfig& config, const Tier& tier, int number) {
  Server server = server_of(config, tier, number);
  server.metrics = server.port;
  server.control = server.port + ports::control_offset;
  server.command = Words{this_program, tier.role, "--name", server.name} +
                   Words{"--listen", address(config, server.port)} +
                   Words{"--control", address(config, server.control)};

  // A proxy passes on the name by which its client knows the shop.
  const bool has_remote_visitors = server.tier == "frontends" && !is_loopback(config.listen);
  if (config.has_hosts() || has_remote_visitors) server.command.emplace_back("--open");
  return server;
}

/// Describes a web server that logs its orders, provided that there are collectors.
Server logging_server(const FleetConfig& config, const Tier& tier, int number) {
  Server server = web_server(config, tier, number);
  server.keeps_log = true;
  if (config.pieces.collector.empty()) return server;

  const int skew_ms = tier.clock_skew_ms + skew_step_ms * (number - 1);
  server.command = server.command + Words{fmt::format("--clock-skew={}", skew_ms), "--collectors"};
  for (int i = 1; i <= collectors.count; ++i) {
    server.command.push_back(address(config, config.port(collectors.port[i]), collectors.name(i)));
  }
  return server;
}

/// Describes a gateway or an application server.
Server box_office_node(const FleetConfig& config, const Tier& tier, int number) {
  Server server = logging_server(config, tier, number);
  server.code = "box-office/ of stage 8";
  server.command = server.command + identity(config, tier.id_offset + number) +
                   members(config, "--gateways", gateways) +
                   members(config, "--servers", app_servers);
  return server;
}

/// Where an application server finds the database, in order of preference.
Words databases_of(const FleetConfig& config, int server) {
  if (config.database == "postgres")
    return {"--next", std::to_string(config.port(ports::sql_balancer))};
  Words words = {"--next"};
  for (int i = 0; i < store_clients.count; ++i) {
    const int client = 1 + (server - 1 + i) % store_clients.count;
    words.push_back(
        address(config, config.port(store_clients.port[client]), store_clients.name(client)));
  }
  return words;
}

/// Returns the options with which a server joins the gossip, whose seeds are the outer balancers.
Words gossiping(const FleetConfig& config, const Server& server) {
  Words words = {"--gossip", address(config, server.control, server.name), "--seeds"};
  for (std::size_t twin = 0; twin < twins.size(); ++twin) {
    const std::uint16_t port = config.port(ports::outer_balancer_controls[twin]);
    words.push_back(address(config, port, "balancer-1" + twins[twin]));
  }
  return words;
}

/// Completes a balancer whose name, ports and upstream tier are set. Twins on one machine share
/// their port, so that clients need only one address.
Server balancer(const FleetConfig& config, Server server, const std::string& listen) {
  server.tier = "balancers";
  server.code = "the balancing/, health/ and proxy/ of stage 8";
  server.algorithm = config.algorithm.empty()
                         ? default_algorithm(server.upstream_tier == "frontends")
                         : config.algorithm;

  server.command = Words{this_program, "proxy", "--name", server.name, "--open"} +
                   Words{"--listen", listen, "--control", address(config, server.control)};
  if (!config.has_hosts()) server.command.emplace_back("--share-port");
  return server;
}

Servers inner_balancers(const FleetConfig& config) {
  Servers all;
  for (std::size_t twin = 0; twin < twins.size(); ++twin) {
    const Server server{.name = "balancer-2" + twins[twin],
                        .tier = {},
                        .port = config.port(ports::inner_balancer),
                        .control = config.port(ports::inner_balancer_controls[twin]),
                        .upstream_tier = "gateways"};
    all.push_back(balancer(config, server, address(config, server.port)));
  }
  return all;
}

Servers log_collectors(const FleetConfig& config) {
  Servers all;
  for (int i = 1; !config.pieces.collector.empty() && i <= collectors.count; ++i) {
    Server server{.name = collectors.name(i),
                  .tier = "collectors",
                  .port = config.port(collectors.port[i]),
                  .code = "echo/ of stage 1"};
    server.command = {config.pieces.collector, "--listen", address(config, server.port), "--data",
                      config.logs() / server.name};
    all.push_back(server);
  }
  return all;
}

Words payments(const FleetConfig& config) {
  return {"--payments", address(config, config.port(providers.port[1]), providers.name(1))};
}

/// Returns the payment provider, the application servers and the gateways.
Servers box_office_servers(const FleetConfig& config) {
  Server provider = web_server(config, providers, 1);
  provider.command = provider.command + Words{"--ledger", config.ledger()};
  Servers all = {provider};

  const Words options =
      Words{"--service-time", work_ms, "--database", config.database} + payments(config);
  for (int i = 1; i <= app_servers.count; ++i) {
    Server& server = all.emplace_back(box_office_node(config, app_servers, i));
    server.command = server.command + options + databases_of(config, i);
  }

  for (int i = 1; i <= gateways.count; ++i) all.push_back(box_office_node(config, gateways, i));
  return all;
}

}  // namespace

Servers initial_servers(const FleetConfig& config) {
  Servers all = database(config);
  const auto append = [&](const Servers& more) { all.insert(all.end(), more.begin(), more.end()); };
  append(log_collectors(config));
  append(box_office_servers(config));
  append(inner_balancers(config));

  for (int i = 1; !config.kv_server.empty() && i <= caches.count; ++i)
    all.push_back(cache(config, i));
  for (int i = 1; i <= frontends.count; ++i) all.push_back(frontend_server(config, i));
  append(outer_balancers(config));
  return all;
}

/// On separate hosts, the twin's port is two higher, so that one machine can publish both.
Servers outer_balancers(const FleetConfig& config) {
  Servers all;
  for (std::size_t twin = 0; twin < twins.size(); ++twin) {
    const std::size_t port = config.listen.port + (config.has_hosts() ? 2 * twin : 0);
    Server server{.name = "balancer-1" + twins[twin],
                  .tier = {},
                  .port = static_cast<std::uint16_t>(port),
                  .control = config.port(ports::outer_balancer_controls[twin]),
                  .upstream_tier = "frontends"};

    const std::string listen =
        config.has_hosts() ? address(config, server.port) : to_string(config.listen);
    server = balancer(config, server, listen);
    if (!config.tls.empty()) server.command = server.command + Words{"--tls", config.tls};
    server.command = server.command + gossiping(config, server);
    all.push_back(server);
  }
  return all;
}

Servers replicas_of(const FleetConfig& config, std::uint32_t group) {
  Servers all;
  for (int i = 1; i <= replica_count; ++i) {
    const int id = replica_count * static_cast<int>(group) + i;
    Server& server = all.emplace_back(replica(config, id));
    server.command = Words{config.kv_node, "--open", "--view-port", address(config, server.view)} +
                     store_options(config, id, server.name, server.node_control);
  }
  return all;
}

Server frontend_server(const FleetConfig& config, int number) {
  Words options = {"--next"};
  for (const Server& inner : inner_balancers(config)) {
    const std::string next = address(config, inner.port, inner.name);
    if (next != options.back()) options.push_back(next);
  }

  Server server = logging_server(config, frontends, number);
  server.command = server.command + options + payments(config) + gossiping(config, server);
  return server;
}

Words full_command(const Server& server, const std::vector<net::Address>& upstreams) {
  if (!server.is_balancer()) return server.command;

  Words command = server.command + Words{"--algorithm", server.algorithm};
  for (const net::Address& upstream : upstreams) {
    command = command + Words{"--next", to_string(upstream)};
  }
  return command;
}

}  // namespace octet::service::app
