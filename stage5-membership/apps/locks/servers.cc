#include "stage5-membership/apps/locks/servers.h"

#include <fmt/format.h>

#include <asio/ip/tcp.hpp>
#include <chrono>
#include <fstream>
#include <iterator>
#include <map>

#include "runtime/process/ports.h"

namespace octet::locks::demo {
namespace {

using asio::ip::tcp;
using ServerConfigs = std::vector<ServerConfig>;
using CommandLine = std::vector<std::string>;

constexpr std::size_t server_count = 3;
constexpr std::size_t ports_per_server = 3;

CommandLine octet_command(const ServerConfig& server, const ServerConfigs& all,
                          const std::string& program) {
  CommandLine command = {program, "server", "--id", std::to_string(server.number), "--nodes"};
  for (const ServerConfig& each : all) {
    command.push_back(fmt::format("{}={}", each.number, each.peer_port));
  }
  command.insert(command.end(), {"--serve", std::to_string(server.port), "--control",
                                 std::to_string(server.extra_port), "--data", server.folder});
  return command;
}

/// We lower tickTime because the usual 2000 ms doesn't allow leases shorter than 4 seconds.
CommandLine zookeeper_command(const ServerConfig& server, const ServerConfigs& all,
                              const std::string&) {
  const std::string config = server.folder / "zoo.cfg";
  std::ofstream(server.folder / "myid") << server.number;
  std::ofstream file(config);
  file << fmt::format(
      "dataDir={}\n"
      "clientPortAddress=127.0.0.1\n"
      "clientPort={}\n"
      "tickTime=1000\n"
      "initLimit=10\n"
      "syncLimit=5\n"
      "maxClientCnxns=0\n"
      "admin.enableServer=false\n",
      server.folder.string(), server.port);
  for (const ServerConfig& each : all) {
    file << fmt::format("server.{}=127.0.0.1:{}:{}\n", each.number, each.peer_port,
                        each.extra_port);
  }

  return {"java",
          "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
          "-cp",
          "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar",
          "org.apache.zookeeper.server.quorum.QuorumPeerMain",
          config};
}

CommandLine etcd_command(const ServerConfig& server, const ServerConfigs& all, const std::string&) {
  const auto url = [](std::uint16_t port) { return fmt::format("http://127.0.0.1:{}", port); };
  std::string cluster;
  for (const ServerConfig& each : all) {
    cluster += fmt::format("{}{}={}", cluster.empty() ? "" : ",", each.number, url(each.peer_port));
  }
  return {"etcd",
          "--name=" + std::to_string(server.number),
          "--data-dir=" + (server.folder / "data").string(),
          "--listen-client-urls=" + url(server.port),
          "--advertise-client-urls=" + url(server.port),
          "--listen-peer-urls=" + url(server.peer_port),
          "--initial-advertise-peer-urls=" + url(server.peer_port),
          "--initial-cluster=" + cluster,
          "--log-level=error"};
}

/// How to start the servers of a service, and how to find the leader.
struct ServerKind {
  /// Writes any configuration files and returns the server's command line. `program` is our demo.
  CommandLine (*command)(const ServerConfig& server, const ServerConfigs& all,
                         const std::string& program);
  std::string status_query;   // sent to each server's client port
  std::string leader_marker;  // text that appears only in the leader's response
};

const ServerKind& kind_of(const std::string& service) {
  static const std::map<std::string, ServerKind> kinds = {
      {"octet", {octet_command, "ROLE\r\nQUIT\r\n", "leader"}},
      {"zookeeper", {zookeeper_command, "srvr", "Mode: leader"}},
      {"etcd", {etcd_command, "GET /metrics HTTP/1.0\r\n\r\n", "etcd_server_is_leader 1"}}};
  return kinds.at(service);
}

/// Sends the query and reads until EOF, returning an empty string if the server is unreachable.
std::string query_status(std::uint16_t port, const std::string& status_query) {
  tcp::iostream connection;
  connection.expires_after(std::chrono::seconds(1));
  connection.connect(tcp::endpoint(asio::ip::address_v4::loopback(), port));
  connection << status_query << std::flush;
  return {std::istreambuf_iterator<char>(connection), {}};
}

}  // namespace

LockServers::LockServers(const std::string& service, const std::string& program,
                         const std::filesystem::path& folder)
    : service_(service), folder_(folder) {
  const Ports free = free_ports(ports_per_server * server_count);
  for (std::size_t i = 0; i < server_count; ++i) {
    const auto own = folder_.path() / std::to_string(i + 1);
    std::filesystem::create_directory(own);

    const std::size_t first = ports_per_server * i;
    servers_.push_back({.number = i + 1,
                        .folder = own,
                        .port = free[first],
                        .peer_port = free[first + 1],
                        .extra_port = free[first + 2]});
  }

  for (const ServerConfig& server : servers_) {
    fleet_.start(name_of(server.number), kind_of(service).command(server, servers_, program));
  }
}

Ports LockServers::ports() const {
  Ports all;
  for (const ServerConfig& server : servers_) all.push_back(server.port);
  return all;
}

std::optional<std::size_t> LockServers::leader() {
  check();
  const ServerKind& kind = kind_of(service_);
  std::optional<std::size_t> leader;
  for (const ServerConfig& server : servers_) {
    if (!fleet_.is_up(name_of(server.number))) continue;
    const std::string answer = query_status(server.port, kind.status_query);
    if (answer.empty()) return std::nullopt;
    if (answer.contains(kind.leader_marker)) leader = server.number;
  }
  return leader;
}

std::string LockServers::name_of(std::size_t number) const {
  return fmt::format("server {} of {}", number, service_);
}

}  // namespace octet::locks::demo
