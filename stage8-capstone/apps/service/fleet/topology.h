#pragma once

#include <filesystem>
#include <set>

#include "stage8-capstone/apps/service/fleet/programs.h"
#include "stage8-capstone/apps/service/fleet/server.h"

/// Which servers the service consists of, and the command that starts each, whether the dashboard
/// runs it or a container does (container.h).
namespace octet::service::app {

class SqlDatabase;

/// Maximum number of groups in the sharded store, limited by the space on the dashboard.
constexpr std::uint32_t max_groups = 4;

/// Returns a name such as "group-2", which is also the tier of that group's servers.
inline std::string group_name(std::uint32_t group) {
  return "group-" + std::to_string(group);
}

struct FleetConfig {
  std::filesystem::path kv_node;     // store replica from stage 4 or part 5h
  std::filesystem::path kv_gateway;  // store client that serves the Redis protocol
  std::filesystem::path kv_server;   // cache from part 1b, or empty for no caches
  Pieces pieces;
  std::set<int> borrowed_stages;  // whose code is ours rather than the student's
  std::set<int> missing_stages;   // whose programs exist, although she hasn't begun their parts

  std::filesystem::path data;                 // the folder of the store, the ledger and the logs
  std::filesystem::path tls;                  // certificate folder, or empty to disable HTTPS
  std::filesystem::path certificates;         // for mutual TLS between nodes on separate hosts
  net::Address listen = net::loopback(8080);  // for browsers
  std::string secret;                         // for links beyond the loopback
  std::string algorithm;                      // of all balancers, or empty for their defaults
  std::string database = "store";    // or "shards" or "postgres" (ignores kv_node and kv_gateway)
  const SqlDatabase* sql = nullptr;  // required for "postgres"

  bool starts_servers = true;  // false if they are managed externally, as by Docker
  bool is_night_only = false;  // the servers never open the usual hall
  bool has_netns = false;      // each server runs in a network namespace
  int port_offset = 0;         // added to every port in ports.h

  std::filesystem::path logs() const { return data / "logs"; }
  std::filesystem::path ledger() const { return data / "ledger"; }
  std::filesystem::path night() const { return data / "night"; }      // `data` of the latest night
  std::filesystem::path scratch() const { return data / "scratch"; }  // cleared at every start

  /// The port that this instance uses in place of `default_port`.
  std::uint16_t port(int default_port) const {
    return static_cast<std::uint16_t>(default_port + port_offset);
  }

  bool is_sharded() const { return database == "shards"; }

  /// Whether each server runs on a separate host with the same name.
  bool has_hosts() const { return has_netns || !starts_servers; }
  std::string host_of(const std::string& server) const {
    return has_hosts() ? server : net::Address().host;
  }
};

/// Returns all servers except the sharded store's groups, with dependencies listed first.
std::vector<Server> initial_servers(const FleetConfig& config);

/// Returns the replicas of a Raft group, where group 0 is stage 4's store or part 5h's controllers.
std::vector<Server> replicas_of(const FleetConfig& config, std::uint32_t group);

/// Returns the two balancers through which users reach the service.
std::vector<Server> outer_balancers(const FleetConfig& config);

Server frontend_server(const FleetConfig& config, int number);

/// Returns the command that starts a server. A balancer gets its algorithm and `upstreams` on the
/// command line, so that it can serve before the dashboard has sent any settings.
std::vector<std::string> full_command(const Server& server,
                                      const std::vector<net::Address>& upstreams);

/// The hash ring keeps each visitor on one frontend, whereas any gateway is as good as another.
inline std::string default_algorithm(bool is_for_frontends) {
  return is_for_frontends ? "bounded-hash" : "least-connections";
}

}  // namespace octet::service::app
