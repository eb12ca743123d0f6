#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <future>
#include <map>
#include <memory>
#include <stdexcept>
#include <thread>
#include <utility>
#include <vector>

#include "bench/interrupt.h"
#include "bench/samples.h"
#include "bench/stage5/table.h"
#include "runtime/process/child_process.h"
#include "runtime/terminal/text_table.h"
#include "stage5-membership/apps/locks/servers.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;
using locks::demo::LockServers;
using locks::demo::LockService;
using Clock = std::chrono::steady_clock;

const std::vector<std::string> services = {"zookeeper", "etcd", "octet"};

constexpr auto measurement_time = 2s;

/// Workload consisting of `count` concurrent clients.
struct Clients {
  std::string label;
  int count;
  bool share_one_lock;  // otherwise, one lock per client
  bool operator<(const Clients& other) const { return label < other.label; }
};
const std::vector<Clients> cases = {{.label = "1", .count = 1, .share_one_lock = false},
                                    {.label = "10", .count = 10, .share_one_lock = false},
                                    {.label = "100", .count = 100, .share_one_lock = false},
                                    {.label = "10, one lock", .count = 10, .share_one_lock = true}};

struct Samples {
  std::vector<double> per_second;  // acquire-release pairs
  std::vector<double> p99_ms;      // latency of a pair
};

using Clusters = std::map<std::string, std::unique_ptr<LockServers>>;

Clusters start_all(const Stage5& options) {
  Clusters all;
  for (const std::string& name : services) {
    all[name] = std::make_unique<LockServers>(name, options.locks, options.folder);
  }
  for (const auto& [name, servers] : all) {
    const auto deadline = Clock::now() + 60s;
    while (!servers->leader()) {
      stop_if_interrupted();
      if (Clock::now() > deadline) throw std::runtime_error(name + " elected no leader in 60 s");
      std::this_thread::sleep_for(20ms);
    }
  }
  return all;
}

/// Returns the latency of each acquire-release pair in milliseconds.
std::vector<double> acquire_release_loop(LockService& service, const std::string& lock,
                                         Clock::time_point end) {
  std::vector<double> all;
  while (Clock::now() < end) {
    const auto begin = Clock::now();
    service.acquire(lock);
    service.release(lock);
    all.push_back(in_ms(Clock::now() - begin));
  }
  return all;
}

void load(const std::string& service, const LockServers& servers, const Clients& clients,
          Samples& samples) {
  std::vector<std::unique_ptr<LockService>> sessions;
  for (int i = 0; i < clients.count; ++i) {
    constexpr auto lease = 10s;
    sessions.push_back(locks::demo::connect(service, servers.ports(), lease));
  }

  const auto end = Clock::now() + measurement_time;
  std::vector<std::future<std::vector<double>>> running;
  for (std::size_t i = 0; i < sessions.size(); ++i) {
    const std::string lock = clients.share_one_lock ? "one" : fmt::format("own-{}", i);
    running.push_back(std::async(std::launch::async, [&session = *sessions[i], lock, end] {
      return acquire_release_loop(session, lock, end);
    }));
  }

  std::vector<double> all;
  for (auto& client : running) {
    const std::vector<double> own = client.get();
    all.insert(all.end(), own.begin(), own.end());
  }
  std::ranges::sort(all);

  samples.per_second.push_back(static_cast<double>(all.size()) / in_seconds(measurement_time));
  samples.p99_ms.push_back(percentile(all, 0.99));
}

/// Kills a lock holder and returns the seconds until another client acquires the lock.
double lock_recovery_s(const std::string& service, const LockServers& servers,
                       const std::string& program) {
  std::vector<std::string> command = {program, "hold", "--service", service, "--servers"};
  for (const std::uint16_t port : servers.ports()) command.push_back(std::to_string(port));
  ChildProcess holder({.command = std::move(command), .output = Launch::Output::pipe});
  if (!holder.read_line()) {
    throw std::runtime_error("a client of " + service + " failed to acquire the lock");
  }

  const auto next = locks::demo::connect(service, servers.ports());
  auto taken = std::async(std::launch::async, [&] {
    next->acquire(locks::demo::lock_name);
    return Clock::now();
  });

  const auto killed = Clock::now();
  holder.kill();
  return in_seconds(taken.get() - killed);
}

void add_speed(TextTable& table, const std::string& clients, const std::string& service,
               const Samples& own, const Samples& first) {
  const Summary relative = ratio(own.per_second, first.per_second);
  table.add("\t{}\t{}\t{:.0f}\t{:.1f}\t{}\n", clients, service, summarize(own.per_second).median,
            summarize(own.p99_ms).median, as_text(relative));
}

}  // namespace

std::string measure_locks(const Stage5& options) {
  const Clusters clusters = start_all(options);
  std::map<std::pair<Clients, std::string>, Samples> speeds;
  std::map<std::string, std::vector<double>> freed_s;

  Samples ignored;  // warm-up for the JIT compiler of ZooKeeper's JVM
  for (const std::string& service : services) {
    load(service, *clusters.at(service), cases[1], ignored);
  }

  for (int round = 1; round <= options.rounds; ++round) {
    for (const Clients& clients : cases) {
      for (const std::string& service : services) {
        stop_if_interrupted();
        fmt::print(stderr, "round {} of {}, {}, clients: {}\n", round, options.rounds, service,
                   clients.label);
        load(service, *clusters.at(service), clients, speeds[{clients, service}]);
      }
    }
    for (const std::string& service : services) {
      freed_s[service].push_back(lock_recovery_s(service, *clusters.at(service), options.locks));
    }
  }

  TextTable table;
  table.add("\n\tclients\t\tlocks/s\tp99 ms\tlocks / zookeeper, median (min to max)\n");
  for (const Clients& clients : cases) {
    for (const std::string& service : services) {
      add_speed(table, clients.label, service, speeds[{clients, service}],
                speeds[{clients, services.front()}]);
    }
  }

  table.add(
      "\ntime until another client acquires the lock of a killed client, with a lease of 3 s\n");
  for (const std::string& service : services) {
    table.add("\t{}\t{}\n", service, as_text(summarize(freed_s[service]), 1, " s"));
  }

  table.print();
  return "";
}

}  // namespace octet::bench
