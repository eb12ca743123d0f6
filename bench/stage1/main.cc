// Compares a solution's key-value server with redis-server, running each single-threaded on one
// core and redis-benchmark on another. We measure SET and GET with 50 clients at pipeline depths of
// 1 and 16, as well as the memory for 10,000 idle connections.
#include <fmt/format.h>
#include <sched.h>

#include <CLI/CLI.hpp>
#include <array>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/write.hpp>
#include <map>
#include <stdexcept>
#include <utility>
#include <vector>

#include "bench/cpu_time.h"
#include "bench/process.h"
#include "bench/program.h"
#include "bench/samples.h"
#include "graders/harness/kernel/proc.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

constexpr int server_cpu = 0;
constexpr int client_cpu = 1;
constexpr std::array pipelines = {1, 16};
constexpr std::array operations = {"SET", "GET"};
constexpr std::size_t unpipelined_requests = 400'000;  // per measurement
constexpr std::size_t idle_connections = 10'000;

struct Options {
  std::string server;  // the key-value server program, started with: --port PORT
  int rounds = 5;      // measurements per case and server
};

/// Pins this process and future children to `cpu`, if that CPU exists.
void pin_to_cpu(int cpu) {
  cpu_set_t set;
  CPU_ZERO(&set);
  CPU_SET(static_cast<unsigned>(cpu), &set);
  sched_setaffinity(0, sizeof set, &set);
}

struct Server {
  std::uint16_t port = 0;
  pid_t process = 0;
};

class Servers {
 public:
  explicit Servers(const std::string& program) {
    const std::vector<std::uint16_t> ports = free_ports(2);
    pin_to_cpu(server_cpu);
    redis =
        start(ports[0], {"redis-server", "--port", std::to_string(ports[0]), "--bind", "127.0.0.1",
                         "--save", "", "--appendonly", "no", "--maxclients", "20000"});
    ours = start(ports[1], {program, "--port", std::to_string(ports[1])});
    pin_to_cpu(client_cpu);
  }

  Server redis;
  Server ours;

 private:
  Server start(std::uint16_t port, const std::vector<std::string>& command) {
    processes_.start(command[0], command);
    processes_.wait_for(port);
    return {port, processes_.pid(command[0])};
  }

  Fleet processes_;
};

/// One server's results, with one entry per round.
struct Samples {
  std::vector<double> per_second;
  std::vector<double> cpu_us;  // per request
};

/// Runs redis-benchmark and parses the throughput from the CSV output ("test","rps",...).
void measure(const Server& server, const std::string& operation, int pipeline, Samples& samples) {
  constexpr std::size_t pipelining_speedup = 8;  // roughly, so that both runs take a similar time
  const std::size_t requests =
      pipeline == 1 ? unpipelined_requests : unpipelined_requests * pipelining_speedup;
  const CpuTime used(server.process);
  const std::string csv =
      output_of({"redis-benchmark", "-h", "127.0.0.1", "-p", std::to_string(server.port), "-t",
                 operation, "-c", "50", "-n", std::to_string(requests), "-P",
                 std::to_string(pipeline), "-d", "64", "-r", "100000", "--csv"});

  const std::string start = "\"" + operation + "\",\"";
  const std::size_t found = csv.find(start);
  if (found == std::string::npos) {
    throw std::runtime_error("redis-benchmark printed no result for " + operation);
  }

  samples.per_second.push_back(std::stod(csv.substr(found + start.size())));
  samples.cpu_us.push_back(used.us_per_request(static_cast<double>(requests)));
}

using Case = std::pair<int, std::string>;  // pipeline, operation

struct Comparison {
  Samples redis;
  Samples ours;
};

/// Formats the throughput, the CPU time per request and the resulting utilization.
std::string columns_of(const Samples& samples) {
  const double per_second = summarize(samples.per_second).median;
  const double cpu_us = summarize(samples.cpu_us).median;
  const double busy_percent = per_second * cpu_us / 1e4;
  return fmt::format("\t{:.0f}\t{:.2f}\t{:.0f} %", per_second, cpu_us, busy_percent);
}

void print_throughput(const std::map<Case, Comparison>& all) {
  fmt::print("\nµs is the CPU time of the server for one request.\n");
  TextTable table;
  table.add("\t50 clients, 64 bytes");
  table.add("\tredis /s\tµs\tbusy");
  table.add("\toctet /s\tµs\tbusy");
  table.add("\toctet / redis, median (min to max)\n");

  for (const auto& [which, measured] : all) {
    const Summary times = ratio(measured.ours.per_second, measured.redis.per_second);
    table.add("\t{}{}{}\t{}\t{}\n", fmt::format("{}, pipeline of {}", which.second, which.first),
              columns_of(measured.redis), columns_of(measured.ours), as_text(times),
              bar(times.median, /*full=*/2.0, /*width=*/20));
  }
  table.print();
  print_analysis_link("stage1-sockets");
}

void bench_throughput(const Options& options) {
  const Servers servers(options.server);
  std::map<Case, Comparison> all;
  for (int round = 1; round <= options.rounds; ++round) {
    for (const int pipeline : pipelines) {
      for (const std::string operation : operations) {
        Comparison& measured = all[{pipeline, operation}];
        measure(servers.redis, operation, pipeline, measured.redis);
        measure(servers.ours, operation, pipeline, measured.ours);
        fmt::print(stderr, "round {} of {}: {}, pipeline of {}: {:.2f}\n", round, options.rounds,
                   operation, pipeline,
                   measured.ours.per_second.back() / measured.redis.per_second.back());
      }
    }
  }

  print_throughput(all);
}

void expect_pong(asio::ip::tcp::socket& socket) {
  const std::string ping = "*1\r\n$4\r\nPING\r\n";
  std::array<char, 7> pong;
  asio::write(socket, asio::buffer(ping));
  asio::read(socket, asio::buffer(pong));
  if (std::string_view(pong.data(), pong.size()) != "+PONG\r\n") {
    throw std::runtime_error("the server does not answer PING while it holds idle connections");
  }
}

/// Returns the resident bytes per idle connection, after sending one PING on each.
double memory_per_connection(const Server& server) {
  asio::io_context io;
  const std::size_t before = grading::bytes_of(server.process, "status", "VmRSS");
  std::vector<asio::ip::tcp::socket> idle;

  for (std::size_t i = 0; i < idle_connections; ++i) {
    idle.emplace_back(io).connect({asio::ip::address_v4::loopback(), server.port});
    expect_pong(idle.back());
  }

  expect_pong(idle.front());
  return static_cast<double>(grading::bytes_of(server.process, "status", "VmRSS") - before) /
         static_cast<double>(idle_connections);
}

void bench_memory(const Options& options) {
  const Servers servers(options.server);
  fmt::print("\nServer memory in bytes per connection, with {} connections idle after one PING\n",
             idle_connections);
  const double redis_bytes = memory_per_connection(servers.redis);
  const double octet_bytes = memory_per_connection(servers.ours);
  fmt::print("  redis {:.0f}   octet {:.0f}   octet / redis {:.2f}\n", redis_bytes, octet_bytes,
             octet_bytes / redis_bytes);
}

}  // namespace
}  // namespace octet::bench

int main(int argc, char** argv) {
  using namespace octet::bench;
  Options options;
  CLI::App app("Benchmark a key-value server against redis-server.", "bench_1");
  app.add_option("--server", options.server, "Key-value server executable")->required();
  app.add_option("--rounds", options.rounds, "How often each case is measured");
  return run_program(app, argc, argv, [&] {
    bench_throughput(options);
    bench_memory(options);
    return true;
  });
}
