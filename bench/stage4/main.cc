// Compares three-member replicated key-value stores on put performance and failover time.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <filesystem>
#include <stdexcept>

#include "bench/background_load.h"
#include "bench/flushes.h"
#include "bench/interrupt.h"
#include "bench/program.h"
#include "bench/samples.h"
#include "bench/stage4/load.h"
#include "bench/stage4/tables.h"
#include "bench/tables.h"
#include "runtime/check.h"
#include "runtime/temporary_folder.h"
#include "stage4-raft/apps/demo/logs.h"

namespace octet::bench {
namespace {

constexpr std::size_t record_bytes = 100;  // approximate size of a put
constexpr double flush_probe_s = 0.5;

struct Options {
  int rounds = 5;
  double seconds = 5;
  std::vector<int> clients;  // empty selects each table's default
  std::string folder = ".";
  std::string node;
};

class Bench {
 public:
  Bench(const Options& options, std::vector<Candidate> candidates)
      : options_(options), candidates_(std::move(candidates)), folder_(options.folder) {
    refuse_tmpfs(folder_.path().parent_path());
    for (const Candidate& candidate : candidates_) {
      results_.push_back({.name = candidate.name, .loads = {}, .outages_s = {}});
    }
  }

  /// Runs all rounds and prints the test conditions.
  std::vector<Results> run() {
    for (round_ = 1; round_ <= options_.rounds; ++round_) {
      flushes_.push_back(flushes_per_second(folder_.path(), record_bytes, flush_probe_s));
      log_progress("the disk", fmt::format("{:.0f} flushes/s", flushes_.back()));
      for (const int clients : options_.clients) load(clients);
      kill_leader();
    }

    print();
    return results_;
  }

 private:
  void load(int clients) {
    for_each_store([&](Store& store, Results& results) {
      const LoadResult load = measure_load(store, clients, Seconds(options_.seconds));
      results.add(clients, load);
      return fmt::format("{} at a time, {:.0f} puts/s, p99 {:.2f} ms", clients,
                         load.puts_per_second, load.p99_ms);
    });
  }

  void kill_leader() {
    for_each_store([](Store& store, Results& results) {
      results.outages_s.push_back(measure_outage(store).count());
      return fmt::format("unavailable for {:.2f} s after the leader was killed",
                         results.outages_s.back());
    });
  }

  /// Measures one store at a time, using a fresh cluster for every measurement.
  template <class Measure>
  void for_each_store(Measure measure) {
    for (std::size_t i = 0; i < candidates_.size(); ++i) {
      try {
        const auto store = candidates_[i].start(folder_.path());
        log_progress(candidates_[i].name, measure(*store, results_[i]));
      } catch (const std::runtime_error& error) {
        throw std::runtime_error(candidates_[i].name + ": " + error.what());
      }
    }
  }

  void log_progress(const std::string& who, const std::string& what) const {
    stop_if_interrupted();
    fmt::print(stderr, "round {} of {}: {}: {}\n", round_, options_.rounds, who, what);
  }

  void print() const {
    const Summary flushes = summarize(flushes_);
    fmt::print("{} rounds of {} s each; {} keys, values of {} bytes; at most {} connections\n",
               options_.rounds, options_.seconds, keys, value_bytes, max_connections);
    fmt::print(
        "data in {}, where the disk manages {:.0f} ({:.0f} to {:.0f}) flushes per second of one "
        "{}-byte record each\n",
        folder_.path().parent_path().string(), flushes.median, flushes.min, flushes.max,
        record_bytes);
    fmt::print("meanwhile, other programs kept {:.1f} of {:.0f} CPUs busy\n", background_.cpus(),
               BackgroundLoad::cpu_count());
  }

  const Options options_;
  const std::vector<Candidate> candidates_;
  const TemporaryFolder folder_;
  std::vector<Results> results_;  // in the order of the candidates
  std::vector<double> flushes_;
  const BackgroundLoad background_;
  int round_ = 0;
};

Candidate octet_on(const std::string& name, const OctetOptions& options) {
  return {name, std::bind_front(start_octet, options)};
}

std::string measure_puts(Options options) {
  if (options.clients.empty()) options.clients = {1, 10, 100, 500};
  const auto results =
      Bench(options,
            {{"etcd", start_etcd},
             octet_on("octet", {options.node, "raft"}),
             octet_on("octet, TLS",
                      {.node_program = options.node, .protocol = "raft", .has_tls = true})})
          .run();

  print_tables(results);
  print_analysis_link("stage4-raft");
  return plots("The store and etcd", results);
}

std::string measure_protocols(Options options) {
  if (options.clients.empty()) options.clients = {1, 100};
  std::vector<Candidate> candidates = {{"etcd", start_etcd}};
  AllCosts costs;

  for (const std::string protocol : {"raft", "multi-paxos", "vr", "zab"}) {
    try {
      for (const int clients : options.clients) {
        costs[{protocol, clients}] = count_costs(consensus::demo::algorithms.at(protocol), clients);
      }
      candidates.push_back(octet_on(protocol, {options.node, protocol}));
    } catch (const NotWritten&) {
      fmt::print("{} is not written yet, so the table leaves it out\n", protocol);
    } catch (const std::runtime_error& error) {
      throw std::runtime_error(protocol + ": " + error.what());
    }
  }

  if (costs.empty()) return "";
  const auto results = Bench(options, candidates).run();
  print_protocols(results, costs);
  return plots("The key-value store on each consensus protocol", results);
}

}  // namespace
}  // namespace octet::bench

int main(int argc, char** argv) {
  octet::bench::Options options;
  CLI::App app("Benchmark puts and leader failover in replicated key-value stores.", "bench_4");

  app.add_option("--rounds", options.rounds, "How often each case is measured")
      ->check(CLI::Range(1, 1000))
      ->capture_default_str();
  app.add_option("--seconds", options.seconds, "How long each measurement takes")
      ->check(CLI::Range(0.1, 3600.0))
      ->capture_default_str();
  app.add_option("--clients", options.clients, "Numbers of concurrent clients to measure")
      ->check(CLI::Range(1, 10'000));
  app.add_option("--folder", options.folder, "Where the stores keep their data")
      ->capture_default_str();
  app.add_option("--node", options.node, "Server executable of the solution's store")->required();

  return octet::bench::run_tables(app, argc, argv, "Replicated key-value stores",
                                  {{"puts", [&] { return measure_puts(options); }},
                                   {"protocols", [&] { return measure_protocols(options); }}});
}
