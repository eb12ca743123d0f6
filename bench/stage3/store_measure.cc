#include "bench/stage3/store_measure.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <stdexcept>

#include "bench/background_load.h"
#include "bench/flushes.h"
#include "bench/interrupt.h"
#include "bench/stage3/store_load.h"
#include "runtime/cluster/setup.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/temporary_folder.h"

namespace octet::bench {
namespace {

constexpr std::size_t record_bytes = 100;  // about a value with its key
constexpr double flush_probe_s = 0.5;

// Writes without a context leave siblings, so a key that is written again and again would grow.
// With this many keys, hardly any is written twice.
constexpr std::size_t keys_to_set = 1'000'000'000;
constexpr std::size_t keys_to_get = 1'000;
constexpr std::size_t preload_requests = 5 * keys_to_get;  // requests; they miss one in 150 keys
constexpr std::size_t min_requests = 1'000;                // requests of a measurement

using Arguments = std::vector<std::string>;

/// Starts three nodes of the store, each with a copy of every key. Returns the port of the first
/// node, which coordinates all requests.
std::uint16_t start_store(Fleet& processes, const std::filesystem::path& node_program,
                          const Quorums& quorums, const std::filesystem::path& folder) {
  cluster::Setup setup{.program = node_program,
                       .data = folder,
                       .nodes = copies,
                       .serve = std::uint16_t{0},
                       .options = {fmt::format("--reads={}", quorums.reads),
                                   fmt::format("--writes={}", quorums.writes)}};
  cluster::choose_ports(setup);
  cluster::start(processes, setup);
  return *setup.serve;
}

/// Starts a single redis-server, which flushes each write to the disk before it acknowledges it, as
/// the store does. Returns its port.
std::uint16_t start_redis(Fleet& processes, const std::filesystem::path& folder) {
  const std::uint16_t port = free_port();
  processes.start("redis-server", {"redis-server", "--port", std::to_string(port), "--bind",
                                   "127.0.0.1", "--dir", folder.string(), "--save", "",
                                   "--appendonly", "yes", "--appendfsync", "always"});
  processes.wait_for(port);
  return port;
}

/// Sends as many requests as fill the time, estimated from a few.
void add_round(Rates& rates, std::uint16_t port, const Arguments& command, std::size_t keys,
               double seconds) {
  const Load calibration = run_load(port, command, keys, min_requests);
  const auto request_count = static_cast<std::size_t>(calibration.per_second * seconds);
  stop_if_interrupted();
  const Load load = run_load(port, command, keys, std::max(request_count, min_requests));
  rates.per_second.push_back(load.per_second);
  rates.p99_ms.push_back(load.p99_ms);
}

void measure_round(StoreResult& result, const Options& options) {
  const TemporaryFolder folder(options.folder);
  Fleet processes;
  const std::uint16_t port =
      result.quorums ? start_store(processes, options.node, *result.quorums, folder.path())
                     : start_redis(processes, folder.path());
  const std::string value(value_bytes, 'v');
  Arguments set = {"SET", "new:__rand_int__", value};
  if (result.quorums) set.insert(set.end(), {"CONTEXT", ""});  // a write without a read
  add_round(result.sets, port, set, keys_to_set, options.seconds);
  // These writes read first, like a person's, and so leave no siblings.
  run_load(port, {"SET", "key:__rand_int__", value}, keys_to_get, preload_requests);
  add_round(result.gets, port, {"GET", "key:__rand_int__"}, keys_to_get, options.seconds);
  processes.check();
}

}  // namespace

MeasuredStores measure_stores(const Options& options, const std::vector<Quorums>& settings) {
  MeasuredStores all{.results = {{.name = "redis", .quorums = std::nullopt}}};
  for (const Quorums& quorums : settings) {
    all.results.push_back({.name = as_text(quorums), .quorums = quorums});
  }
  const BackgroundLoad background;
  const TemporaryFolder folder(options.folder);
  for (int round = 1; round <= options.rounds; ++round) {
    all.flushes_per_second.push_back(
        flushes_per_second(folder.path(), record_bytes, flush_probe_s));
    for (StoreResult& result : all.results) {
      const std::string name = (result.quorums ? "R/W " : "") + result.name;
      try {
        measure_round(result, options);
      } catch (const std::runtime_error& error) {
        throw std::runtime_error(name + ": " + error.what());
      }
      fmt::print(stderr, "round {} of {}: {}: {:.0f} sets/s, {:.0f} gets/s\n", round,
                 options.rounds, name, result.sets.per_second.back(),
                 result.gets.per_second.back());
    }
  }
  all.background_cpus = background.cpus();
  return all;
}

}  // namespace octet::bench
