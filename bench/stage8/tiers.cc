#include <fmt/format.h>
#include <sys/resource.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <iterator>
#include <stdexcept>
#include <vector>

#include "bench/stage8/load.h"
#include "bench/stage8/table.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/temporary_folder.h"

namespace octet::bench {
namespace {

constexpr int service_time_ms = 30;

struct Case {
  std::size_t requests = 0;
  std::size_t clients = 0;
};
constexpr std::array<Case, 4> cases = {
    {{1'000, 100}, {5'000, 200}, {10'000, 500}, {15'000, 1'000}}};

/// The service of stage 8 with any number of servers in each tier. Several servers of a tier have a
/// balancer, as in the service that `./lab up 8` starts. A single server has none.
class Notebook {
 public:
  /// Starts the service with an empty database. A frontend or backend serves 8 requests at a time,
  /// and needs `service_time_ms` for each.
  Notebook(const Stage8& programs, std::size_t servers);

  /// Where clients find it.
  std::uint16_t port() const { return port_; }

 private:
  using Ports = std::vector<std::uint16_t>;
  using Words = std::vector<std::string>;

  Ports start_store(std::size_t servers);
  std::uint16_t start_tier(const std::string& role, const Ports& next);
  void start(const Words& command, std::uint16_t port);
  std::uint16_t new_port();

  const Stage8& programs_;
  const TemporaryFolder data_;
  Ports free_;
  Fleet servers_;
  std::uint16_t port_ = 0;
};

Notebook::Notebook(const Stage8& programs, std::size_t servers)
    : programs_(programs), data_(programs.folder), free_(free_ports(10 * servers)) {
  const Ports gateways = start_store(servers);
  const std::uint16_t backends = start_tier("backend", gateways);
  port_ = start_tier("frontend", Ports(servers, backends));
}

/// Starts the servers of the store, and a gateway for each backend. Returns the gateways' ports.
Notebook::Ports Notebook::start_store(std::size_t servers) {
  Words nodes = {"--nodes"};
  Words clients = {"--clients"};
  for (std::size_t i = 1; i <= servers; ++i) {
    nodes.push_back(fmt::format("{}={}", i, new_port()));
    clients.push_back(fmt::format("{}={}", 100 + i, new_port()));
  }
  const auto start_node = [&](const std::string& program, std::size_t id, const Words& more) {
    const std::uint16_t control = new_port();
    Words command = {program, "--control", std::to_string(control)};
    command.insert(command.end(), {"--id", std::to_string(id)});
    command.insert(command.end(), {"--data", data_.path() / std::to_string(id)});
    for (const Words& words : {nodes, clients, more}) {
      command.insert(command.end(), words.begin(), words.end());
    }
    start(command, control);
  };
  for (std::size_t i = 1; i <= servers; ++i) start_node(programs_.kv_node, i, {});
  Ports gateways;
  for (std::size_t i = 1; i <= servers; ++i) {
    gateways.push_back(new_port());
    start_node(programs_.kv_gateway, 100 + i, {"--serve", std::to_string(gateways.back())});
  }
  return gateways;
}

/// Starts a server for each port of the next tier. Returns the port for the tier before it.
std::uint16_t Notebook::start_tier(const std::string& role, const Ports& next) {
  Words balancer = {programs_.balancer, "--algorithm", "least-connections"};
  std::uint16_t port = 0;
  for (const std::uint16_t behind : next) {
    port = new_port();
    start({programs_.service, role, "--port", std::to_string(port), "--next",
           std::to_string(behind), "--service-time", std::to_string(service_time_ms)},
          port);
    balancer.insert(balancer.end(), {"--upstream", std::to_string(port)});
  }
  if (next.size() == 1) return port;
  port = new_port();
  balancer.insert(balancer.end(), {"--port", std::to_string(port)});
  start(balancer, port);
  return port;
}

void Notebook::start(const Words& command, std::uint16_t port) {
  servers_.start(fmt::format("the server at port {}", port), command);
  servers_.wait_for(port);
}

std::uint16_t Notebook::new_port() {
  const std::uint16_t port = free_.back();
  free_.pop_back();
  return port;
}

/// What several runs of one case gave.
struct Result {
  std::vector<double> per_second;
  std::vector<Sent> failed;

  double mean() const {
    double sum = 0;
    for (const double value : per_second) sum += value;
    return sum / static_cast<double>(per_second.size());
  }
  double deviation() const {
    double squares = 0;
    for (const double value : per_second) squares += (value - mean()) * (value - mean());
    return std::sqrt(squares / static_cast<double>(per_second.size()));
  }
  std::string text() const { return fmt::format("{:.0f} ± {:.0f}", mean(), deviation()); }
};

/// A thousand clients need more connections than some systems allow at first.
void allow_connections() {
  rlimit limit = {};
  getrlimit(RLIMIT_NOFILE, &limit);
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
}

void measure(const Stage8& options, std::size_t servers, const Case& each, Result& result) {
  const Notebook notebook(options, servers);
  asio::io_context io(1);
  Load warm_up(io, notebook.port());
  warm_up.send(100, 10);
  io.run();
  if (std::ranges::all_of(warm_up.sent(), &Sent::has_failed)) {
    throw std::runtime_error("the service does not work: " + warm_up.sent()[0].problem);
  }
  io.restart();
  Load load(io, notebook.port());
  const Clock::time_point begin = Clock::now();
  load.send(each.requests, each.clients);
  io.run();
  const std::chrono::duration<double> taken = Clock::now() - begin;
  result.per_second.push_back(static_cast<double>(each.requests) / taken.count());
  std::ranges::copy_if(load.sent(), std::back_inserter(result.failed), &Sent::has_failed);
  fmt::print(stderr, "  {} clients, tiers of {}: {:.0f} requests/s\n", each.clients, servers,
             result.per_second.back());
}

}  // namespace

std::string compare_tiers(const Stage8& options) {
  allow_connections();
  std::array<Result, cases.size()> alone;
  std::array<Result, cases.size()> balanced;
  for (int round = 1; round <= options.rounds; ++round) {
    fmt::print(stderr, "round {} of {}\n", round, options.rounds);
    for (std::size_t i = 0; i < cases.size(); ++i) {
      measure(options, 1, cases[i], alone[i]);
      measure(options, 3, cases[i], balanced[i]);
    }
  }
  fmt::print(
      "\nOne server in each tier, and three behind balancers. Four of five requests read. All "
      "servers\nshare this machine. So each frontend and backend serves 8 requests at a time and "
      "waits {} ms\nfor each, as if for a disk.\n\n{:>8} {:>8} {:>16} {:>16} {:>8} {:>7}\n",
      service_time_ms, "requests", "clients", "one: requests/s", "three", "gain", "failed");
  for (std::size_t i = 0; i < cases.size(); ++i) {
    fmt::print("{:>8} {:>8} {:>16} {:>16} {:>+7.1f}% {:>7}\n", cases[i].requests, cases[i].clients,
               alone[i].text(), balanced[i].text(),
               100 * (balanced[i].mean() / alone[i].mean() - 1),
               alone[i].failed.size() + balanced[i].failed.size());
    print_problems(alone[i].failed);
    print_problems(balanced[i].failed);
  }
  return {};
}

}  // namespace octet::bench
