#include <fmt/format.h>

#include <cmath>
#include <map>
#include <regex>
#include <stdexcept>
#include <utility>

#include "bench/cpu_time.h"
#include "bench/interrupt.h"
#include "bench/process.h"
#include "bench/program.h"
#include "bench/samples.h"
#include "bench/stage8/table.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

using Arguments = std::vector<std::string>;

std::string nginx_config(const TemporaryFolder& scratch, const std::string& name, int workers,
                         const std::string& http) {
  const std::string temporary = scratch.path() / name;
  std::filesystem::create_directories(temporary);
  return write_file(
      temporary + ".conf",
      fmt::format("worker_processes {0}; daemon off; pid {1}/pid; error_log {1}/log crit;\n"
                  "worker_rlimit_nofile 20000; events {{ worker_connections 8192; }}\n"
                  "http {{ access_log off; keepalive_requests 1000000000;\n"
                  "client_body_temp_path {1}; proxy_temp_path {1}; fastcgi_temp_path {1};\n"
                  "uwsgi_temp_path {1}; scgi_temp_path {1};\n{2} }}\n",
                  workers, temporary, http));
}

struct Samples {
  std::vector<double> requests;  // per second
  std::vector<double> p99;       // in milliseconds
  std::vector<double> cpu_us;    // the balancer's CPU time per request
  std::size_t errors = 0;
};

/// Converts "1.23ms", "950.00us" or "1.02s" to milliseconds.
double milliseconds(const std::string& text) {
  const double value = std::stod(text);
  if (text.ends_with("us")) return value / 1000;
  return text.ends_with("ms") ? value : 1000 * value;
}

void measure(pid_t balancer, std::uint16_t port, int clients, double seconds, Samples& figures) {
  const CpuTime used(balancer);
  const std::string output = output_of({"wrk", "-t1", fmt::format("-c{}", clients),
                                        fmt::format("-d{:.0f}s", std::ceil(seconds)), "--latency",
                                        fmt::format("http://127.0.0.1:{}/", port)});

  std::smatch found;
  if (!std::regex_search(output, found, std::regex("Requests/sec: *([0-9.]+)"))) {
    throw std::runtime_error("wrk printed no result");
  }
  figures.requests.push_back(std::stod(found[1]));

  if (std::regex_search(output, found, std::regex("([0-9]+) requests in"))) {
    figures.cpu_us.push_back(used.us_per_request(std::stod(found[1])));
  }
  if (std::regex_search(output, found, std::regex("99% +([0-9.]+[mu]?s)"))) {
    figures.p99.push_back(milliseconds(found[1]));
  }
  if (std::regex_search(output, found, std::regex("Non-2xx or 3xx responses: ([0-9]+)"))) {
    figures.errors += std::stoul(found[1]);
  }
}

using Ports = std::vector<std::uint16_t>;

void start_servers(Fleet& fleet, const TemporaryFolder& scratch, const Ports& ports) {
  std::string servers;
  for (const std::uint16_t port : ports) {
    servers += fmt::format(
        "server {{ listen 127.0.0.1:{0} backlog=4096; location / {{ return 200 \"{0}\\n\"; }} }}\n",
        port);
  }
  fleet.start("servers", {"nginx", "-c", nginx_config(scratch, "servers", /*workers=*/1, servers)});
  fleet.wait_for(ports[2]);
}

// These return the command for a balancer that listens on `port` and forwards to `ports`.

Arguments nginx(const TemporaryFolder& scratch, std::uint16_t port, const Ports& ports) {
  std::string upstream;
  for (const std::uint16_t server : ports) {
    upstream += fmt::format("server 127.0.0.1:{}; ", server);
  }
  const std::string http = fmt::format(
      "upstream u {{ {}keepalive 256; keepalive_requests 1000000000; }}\n"
      "server {{ listen 127.0.0.1:{} backlog=4096; location / {{ proxy_pass http://u;\n"
      "proxy_http_version 1.1; proxy_set_header Connection \"\"; }} }}",
      upstream, port);
  return {"nginx", "-c", nginx_config(scratch, "balancer", /*workers=*/2, http)};
}

Arguments haproxy(const TemporaryFolder& scratch, std::uint16_t port, const Ports& ports) {
  std::string config = fmt::format(
      "global\n"
      "  maxconn 8000\n"
      "  nbthread 2\n"
      "defaults\n"
      "  mode http\n"
      "  timeout connect 2s\n"
      "  timeout client 30s\n"
      "  timeout server 30s\n"
      "  http-reuse always\n"
      "frontend f\n"
      "  bind 127.0.0.1:{} backlog 4096\n"
      "  default_backend b\n"
      "backend b\n"
      "  balance roundrobin\n",
      port);
  for (const std::uint16_t server : ports) {
    config += fmt::format("  server s{0} 127.0.0.1:{0}\n", server);
  }
  return {"haproxy", "-db", "-f", write_file(scratch.path() / "haproxy.cfg", config)};
}

Arguments octet_balancer(const std::string& program, std::uint16_t port, const Ports& ports) {
  Arguments command = {program, "--threads", "2", "--port", std::to_string(port)};
  for (const std::uint16_t server : ports) {
    command.insert(command.end(), {"--upstream", std::to_string(server)});
  }
  return command;
}

}  // namespace

std::string compare_balancers(const Stage8& options) {
  const TemporaryFolder scratch(options.folder);
  Fleet fleet;
  const Ports servers = free_ports(3);
  start_servers(fleet, scratch, servers);

  const Ports ports = free_ports(3);
  const std::map<std::string, std::uint16_t> balancers = {
      {"haproxy", ports[0]}, {"nginx", ports[1]}, {"octet", ports[2]}};
  fleet.start("haproxy", haproxy(scratch, ports[0], servers));
  fleet.start("nginx", nginx(scratch, ports[1], servers));
  fleet.start("octet", octet_balancer(options.balancer, ports[2], servers));
  for (const std::uint16_t port : ports) fleet.wait_for(port);

  std::map<std::pair<int, std::string>, Samples> all;
  for (int round = 1; round <= options.rounds; ++round) {
    for (const int clients : options.clients) {
      for (const auto& [name, port] : balancers) {
        stop_if_interrupted();
        Samples& figures = all[{clients, name}];
        measure(fleet.pid(name), port, clients, options.seconds, figures);
        fmt::print(stderr, "round {} of {}, {} clients, {}: {:.0f} requests/s\n", round,
                   options.rounds, clients, name, figures.requests.back());
      }
    }
  }

  fmt::print("\nµs is the CPU time of the balancer for one request.\n");
  TextTable table;
  table.add(
      "\tclients\t\trequests/s\tp99 ms\tµs\terrors\trequests / haproxy, median (min to max)\n");
  for (const int clients : options.clients) {
    for (const auto& [name, port] : balancers) {
      const Samples& figures = all.at({clients, name});
      const Summary relative = ratio(figures.requests, all.at({clients, "haproxy"}).requests);
      table.add("\t{}\t{}\t{:.0f}\t{:.1f}\t{:.1f}\t{}\t{}\n", clients, name,
                summarize(figures.requests).median, summarize(figures.p99).median,
                summarize(figures.cpu_us).median, figures.errors, as_text(relative));
    }
  }
  table.print();
  print_analysis_link("stage8-capstone");
  return {};
}

}  // namespace octet::bench
