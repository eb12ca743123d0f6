#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <limits>
#include <set>
#include <span>
#include <stdexcept>
#include <vector>

#include "bench/background_load.h"
#include "bench/leader.h"
#include "bench/page.h"
#include "bench/stage8/load.h"
#include "bench/stage8/table.h"
#include "bench/stage8/tiers_report.h"
#include "graders/harness/kernel/proc.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/temporary_folder.h"

namespace octet::bench {
namespace {

using Seconds = std::chrono::duration<double>;

constexpr int service_time_ms = 50;  // any shorter, and three servers could saturate the CPUs

// The ids of these nodes count up from their base, and those of the store's servers from 0.
constexpr std::size_t store_client_base = 100;
constexpr std::size_t gateway_base = 200;
constexpr std::size_t server_base = 210;

constexpr std::size_t ports_per_server = 15;  // an upper bound for all tiers together

struct Process {
  std::string name;
  pid_t pid = 0;
  std::uint16_t port = 0;
};

/// Runs the service of stage 8 with any number of servers per tier, adding balancers as in
/// `./lab up 8` unless there is only one server.
class Deployment {
 public:
  /// Launches the service with an empty database and waits until it serves requests.
  Deployment(const Stage8& programs, const Setup& setup)
      : programs_(programs),
        data_(programs.folder),
        free_(free_ports(ports_per_server * setup.servers)) {
    const std::uint16_t next = balance("balancer-2", start_box_office(start_store(setup.servers)));

    const Arguments options = {"--next", std::to_string(next), "--service-time",
                               std::to_string(setup.service_time_ms)};
    Ports frontends;
    for (std::size_t i = 1; i <= setup.servers; ++i) {
      frontends.push_back(start_web_server("frontend", i, options));
    }

    port_ = balance("balancer-1", frontends);
    warm_up();
    name_leader(setup.servers);
  }

  std::uint16_t port() const { return port_; }

  /// Returns the processes in order from the database to the outermost balancer.
  const std::vector<Process>& processes() const { return processes_; }

 private:
  using Ports = std::vector<std::uint16_t>;
  using Arguments = std::vector<std::string>;

  /// Launches the store with one client per server, and returns the clients' ports.
  Ports start_store(std::size_t servers) {
    Arguments nodes = {"--nodes"};
    Arguments clients = {"--clients"};
    for (std::size_t i = 1; i <= servers; ++i) {
      nodes.push_back(fmt::format("{}={}", i, new_port()));
      clients.push_back(fmt::format("{}={}", store_client_base + i, new_port()));
    }

    const auto start_node = [&](const std::string& name, const std::string& program, std::size_t id,
                                const Arguments& more) {
      const std::uint16_t control = new_port();
      Arguments command = {program, "--control", std::to_string(control)};
      command.insert(command.end(), {"--id", std::to_string(id)});
      command.insert(command.end(), {"--data", data_.path() / std::to_string(id)});
      for (const Arguments& words : {nodes, clients, more}) {
        command.insert(command.end(), words.begin(), words.end());
      }
      start(name, command, control);
    };

    for (std::size_t i = 1; i <= servers; ++i) {
      start_node(fmt::format("database-{}", i), programs_.kv_node, i, {"--reads", "index"});
    }

    Ports ports;
    for (std::size_t i = 1; i <= servers; ++i) {
      ports.push_back(new_port());
      start_node(fmt::format("store-client-{}", i), programs_.kv_gateway, store_client_base + i,
                 {"--serve", std::to_string(ports.back())});
    }
    return ports;
  }

  /// For each store client, launches a gateway and an application server that does no simulated
  /// work. Returns the gateways' ports.
  Ports start_box_office(const Ports& store_clients) {
    const std::string provider = std::to_string(start_web_server("provider", 1, {}));
    Arguments members;
    for (std::size_t i = 1; i <= store_clients.size(); ++i) {
      members.push_back(fmt::format("--gateways={}={}", gateway_base + i, new_port()));
      members.push_back(fmt::format("--servers={}={}", server_base + i, new_port()));
    }

    const auto node = [&](std::size_t id, Arguments options) {
      options.push_back(fmt::format("--id={}", id));
      options.insert(options.end(), members.begin(), members.end());
      return options;
    };

    Ports gateways;
    for (std::size_t i = 1; i <= store_clients.size(); ++i) {
      const std::string store = std::to_string(store_clients[i - 1]);
      start_web_server("server", i,
                       node(server_base + i, {"--payments", provider, "--next", store}));
    }
    for (std::size_t i = 1; i <= store_clients.size(); ++i) {
      gateways.push_back(start_web_server("gateway", i, node(gateway_base + i, {})));
    }
    return gateways;
  }

  std::uint16_t start_web_server(const std::string& role, std::size_t number, Arguments options) {
    const std::uint16_t port = new_port();
    options.insert(options.begin(), {programs_.service, role, "--port", std::to_string(port)});
    start(fmt::format("{}-{}", role, number), options, port);
    return port;
  }

  /// Adds a balancer if there are several upstreams, and returns the port for reaching them.
  std::uint16_t balance(const std::string& name, const Ports& upstreams) {
    if (upstreams.size() == 1) return upstreams[0];
    const std::uint16_t port = new_port();
    Arguments command = {programs_.balancer, "--algorithm", "least-connections", "--port",
                         std::to_string(port)};
    for (const std::uint16_t upstream : upstreams) {
      command.insert(command.end(), {"--upstream", std::to_string(upstream)});
    }
    start(name, command, port);
    return port;
  }

  void start(const std::string& name, const Arguments& command, std::uint16_t port) {
    servers_.start(name, command);
    servers_.wait_for(port);
    processes_.push_back({name, servers_.pid(name), port});
  }

  std::uint16_t new_port() {
    const std::uint16_t port = free_.back();
    free_.pop_back();
    return port;
  }

  void warm_up() const {
    for (const auto deadline = Clock::now() + std::chrono::seconds(30);;) {
      asio::io_context io(1);
      Load load(io, port_);
      load.send(/*requests=*/100, /*clients=*/10);
      io.run();
      if (!load.sent().back().has_failed()) return;
      if (Clock::now() < deadline) continue;
      throw std::runtime_error("the service does not work: " + load.sent().back().problem);
    }
  }

  /// Renames the store's servers by role, because the leader differs from run to run.
  void name_leader(std::size_t servers) {
    const std::span store(processes_.data(), servers);
    const auto leader = std::ranges::find_if(store, is_leader, &Process::port);
    if (leader == store.end()) throw std::runtime_error("the database has no leader");

    std::swap(*leader, store[0]);
    store[0].name = "leader";
    for (std::size_t i = 1; i < servers; ++i) store[i].name = fmt::format("follower-{}", i);
  }

  const Stage8& programs_;
  const TemporaryFolder data_;
  Ports free_;
  Fleet servers_;
  std::vector<Process> processes_;
  std::uint16_t port_ = 0;
};

/// Runs the load until `count` more requests have finished.
void run_requests(asio::io_context& io, const Load& load, std::size_t count) {
  const std::size_t goal = load.sent().size() + count;
  while (load.sent().size() < goal) io.run_one();
}

double cpu_seconds(const Process& process) {
  return Seconds(grading::cpu_time_of(process.pid)).count();
}

/// Measures a running load and the processes' resource usage for about `length`.
Run observe(asio::io_context& io, const Load& load, const std::vector<Process>& processes,
            Seconds length) {
  std::vector<double> before;
  std::ranges::transform(processes, std::back_inserter(before), cpu_seconds);
  const std::size_t first = load.sent().size();
  const Clock::time_point begin = Clock::now();

  io.run_for(std::chrono::duration_cast<Clock::duration>(length));
  run_requests(io, load, 1);  // ensures at least one sample
  const double seconds = Seconds(Clock::now() - begin).count();

  Run run;
  for (std::size_t i = 0; i < processes.size(); ++i) {
    const std::size_t bytes = grading::bytes_of(processes[i].pid, "status", "VmRSS");
    run.usages.push_back({.name = processes[i].name,
                          .cpus = (cpu_seconds(processes[i]) - before[i]) / seconds,
                          .megabytes = static_cast<double>(bytes) / 1e6});
  }
  run.served = served(std::span(load.sent()).subspan(first), seconds);
  return run;
}

/// Records one run per client count by ramping up the load on a single deployment.
void measure(const Stage8& options, Setup& setup) {
  const Deployment deployment(options, setup);
  std::vector<Process> processes = deployment.processes();
  processes.push_back({.name = "clients", .pid = getpid()});

  asio::io_context io(1);
  Load load(io, deployment.port());

  int joined = 0;
  for (const int clients : std::set(options.clients.begin(), options.clients.end())) {
    load.send(std::numeric_limits<std::size_t>::max(), static_cast<std::size_t>(clients - joined));
    joined = clients;

    run_requests(io, load, static_cast<std::size_t>(clients));  // let the queues fill
    const Run run = observe(io, load, processes, Seconds(options.seconds));
    fmt::print(stderr, "  {}, {} clients: {:.0f} requests/s\n", setup.name(), clients,
               run.served.per_second);
    setup.runs[clients].push_back(run);
  }
}

}  // namespace

std::string compare_tiers(const Stage8& options) {
  const BackgroundLoad background;
  Setups setups = {{{.service_time_ms = service_time_ms, .servers = 1},
                    {.service_time_ms = service_time_ms, .servers = 3},
                    {.service_time_ms = 0, .servers = 1},
                    {.service_time_ms = 0, .servers = 3}}};
  for (int round = 1; round <= options.rounds; ++round) {
    fmt::print(stderr, "round {} of {}\n", round, options.rounds);
    for (Setup& setup : setups) measure(options, setup);
  }

  print_tables(setups);
  fmt::print("\nMeanwhile, other programs kept {:.1f} of {:.0f} CPUs busy.\n", background.cpus(),
             BackgroundLoad::cpu_count());

  write_picture(options.folder / "tiers.svg", tiers_picture(setups));
  return tiers_section(setups);
}

}  // namespace octet::bench
