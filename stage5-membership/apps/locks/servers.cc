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
using Places = std::vector<ServerPlace>;
using Words = std::vector<std::string>;

constexpr std::size_t server_count = 3;

Words octet_command(const ServerPlace& server, const Places& all, const std::string& program) {
  Words command = {program, "server", "--id", std::to_string(server.number), "--nodes"};
  for (const ServerPlace& each : all) {
    command.push_back(fmt::format("{}={}", each.number, each.peers));
  }
  command.insert(command.end(), {"--serve", std::to_string(server.port), "--control",
                                 std::to_string(server.third), "--data", server.folder});
  return command;
}

/// ZooKeeper's default for tickTime is 2000, which allows no lease below 4 seconds.
Words zookeeper_command(const ServerPlace& server, const Places& all, const std::string&) {
  const std::string config = server.folder / "zoo.cfg";
  std::ofstream(server.folder / "myid") << server.number;
  std::ofstream file(config);
  file << fmt::format(
      "dataDir={}\nclientPortAddress=127.0.0.1\nclientPort={}\ntickTime=1000\ninitLimit=10\n"
      "syncLimit=5\nmaxClientCnxns=0\nadmin.enableServer=false\n",
      server.folder.string(), server.port);
  for (const ServerPlace& each : all) {
    file << fmt::format("server.{}=127.0.0.1:{}:{}\n", each.number, each.peers, each.third);
  }
  return {"java",
          "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
          "-cp",
          "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar",
          "org.apache.zookeeper.server.quorum.QuorumPeerMain",
          config};
}

Words etcd_command(const ServerPlace& server, const Places& all, const std::string&) {
  const auto url = [](std::uint16_t port) { return fmt::format("http://127.0.0.1:{}", port); };
  std::string cluster;
  for (const ServerPlace& each : all) {
    cluster += fmt::format("{}{}={}", cluster.empty() ? "" : ",", each.number, url(each.peers));
  }
  return {"etcd",
          "--name=" + std::to_string(server.number),
          "--data-dir=" + (server.folder / "data").string(),
          "--listen-client-urls=" + url(server.port),
          "--advertise-client-urls=" + url(server.port),
          "--listen-peer-urls=" + url(server.peers),
          "--initial-advertise-peer-urls=" + url(server.peers),
          "--initial-cluster=" + cluster,
          "--log-level=error"};
}

/// How to start the servers of a service, and how to find the leader.
struct ServerKind {
  /// Returns the command that starts a server, and writes its configuration. `program` is our demo.
  Words (*command)(const ServerPlace& server, const Places& all, const std::string& program);
  std::string question;  // Each server answers it at its port for clients.
  std::string leads;     // the words that only the leader's answer has
};

const ServerKind& kind_of(const std::string& service) {
  static const std::map<std::string, ServerKind> kinds = {
      {"octet", {octet_command, "ROLE\r\nQUIT\r\n", "leader"}},
      {"zookeeper", {zookeeper_command, "srvr", "Mode: leader"}},
      {"etcd", {etcd_command, "GET /metrics HTTP/1.0\r\n\r\n", "etcd_server_is_leader 1"}}};
  return kinds.at(service);
}

/// Everything that the server says until it closes the connection. Nothing if it does not listen.
std::string answer_of(std::uint16_t port, const std::string& question) {
  tcp::iostream connection;
  connection.expires_after(std::chrono::seconds(1));
  connection.connect(tcp::endpoint(asio::ip::address_v4::loopback(), port));
  connection << question << std::flush;
  return {std::istreambuf_iterator<char>(connection), {}};
}

}  // namespace

LockServers::LockServers(const std::string& service, const std::string& program,
                         const std::filesystem::path& folder)
    : service_(service), folder_(folder) {
  const Ports free = free_ports(3 * server_count);
  for (std::size_t i = 0; i < server_count; ++i) {
    const auto own = folder_.path() / std::to_string(i + 1);
    std::filesystem::create_directory(own);
    places_.push_back({i + 1, own, free[3 * i], free[3 * i + 1], free[3 * i + 2]});
  }
  for (const ServerPlace& place : places_) {
    fleet_.start(name_of(place.number), kind_of(service).command(place, places_, program));
  }
}

Ports LockServers::ports() const {
  Ports all;
  for (const ServerPlace& place : places_) all.push_back(place.port);
  return all;
}

std::optional<std::size_t> LockServers::leader() {
  check();
  const ServerKind& kind = kind_of(service_);
  std::optional<std::size_t> leader;
  for (const ServerPlace& place : places_) {
    if (!fleet_.is_up(name_of(place.number))) continue;
    const std::string answer = answer_of(place.port, kind.question);
    if (answer.empty()) return std::nullopt;
    if (answer.find(kind.leads) != std::string::npos) leader = place.number;
  }
  return leader;
}

std::string LockServers::name_of(std::size_t number) const {
  return fmt::format("server {} of {}", number, service_);
}

}  // namespace octet::locks::demo
