#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <asio/executor_work_guard.hpp>
#include <chrono>
#include <functional>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "bench/background_load.h"
#include "bench/cpu_time.h"
#include "bench/flushes.h"
#include "bench/interrupt.h"
#include "bench/program.h"
#include "bench/samples.h"
#include "bench/stage7/service.h"
#include "bench/stage7/table.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr auto warm_up = 500ms;
constexpr std::array<std::size_t, 3> faulty_counts = {1, 2, 4};
constexpr std::array<std::size_t, 2> client_counts = {1, 100};

struct System {
  std::string name;
  std::unique_ptr<Service> (*start)(const ServiceOptions&);
  std::size_t replicas_per_fault;  // k, where tolerating f faults takes k * f + 1 replicas
};
const std::vector<System> systems = {
    {"raft", start_raft, 2}, {"pbft", start_pbft, 3}, {"hotstuff", start_hotstuff, 3}};

struct Samples {
  std::vector<double> per_second;
  std::vector<double> p99_ms;
  std::vector<double> cpu_us;  // per request, summed over all nodes
};

/// Generates load in which each client sends a new request as soon as the previous one completes.
class ClosedLoop {
 public:
  ClosedLoop(const System& system, const Stage7& options, std::size_t max_faulty,
             std::size_t clients)
      : scratch_(options.folder),
        sent_(clients),
        service_(system.start({.max_faulty = max_faulty,
                               .clients = clients,
                               .folder = scratch_.path(),
                               .io = io_,
                               .done = [this](std::size_t client) { finish(client); }})) {}

  void run(double seconds, Samples& samples) {
    // A single request waits for the service to start.
    send(/*client=*/0);
    run_until(Clock::now() + 30s, [this] { return !times_ms_.empty(); });
    if (times_ms_.empty()) {
      throw std::runtime_error("the first request did not complete within 30 s");
    }

    for (std::size_t client = 1; client < sent_.size(); ++client) send(client);
    run_until(Clock::now() + warm_up, [] { return false; });
    times_ms_.clear();

    const auto begin = Clock::now();
    const CpuTime used(getpid());
    const std::chrono::duration<double> length(seconds);
    run_until(begin + std::chrono::duration_cast<Clock::duration>(length), [] { return false; });
    // A very slow service gets extra time to complete at least one request.
    run_until(Clock::now() + 30s, [this] { return !times_ms_.empty(); });
    if (times_ms_.empty()) throw std::runtime_error("no request completed within 30 s");

    const std::chrono::duration<double> measured = Clock::now() - begin;
    std::ranges::sort(times_ms_);
    samples.per_second.push_back(static_cast<double>(times_ms_.size()) / measured.count());
    samples.p99_ms.push_back(percentile(times_ms_, 0.99));
    samples.cpu_us.push_back(used.us_per_request(static_cast<double>(times_ms_.size())));
  }

 private:
  void run_until(Clock::time_point end, const std::function<bool()>& is_done) {
    while (Clock::now() < end && !is_done()) {
      stop_if_interrupted();
      service_->check();
      io_.run_one_until(std::min(end, Clock::now() + 100ms));
    }
  }

  void send(std::size_t client) {
    sent_[client] = Clock::now();
    service_->send(client);
  }

  void finish(std::size_t client) {
    times_ms_.push_back(in_ms(Clock::now() - sent_[client]));
    send(client);
  }

  TemporaryFolder scratch_;
  asio::io_context io_{1};
  /// Makes an idle io_context block, since this thread would otherwise spin.
  asio::executor_work_guard<asio::io_context::executor_type> work_guard_{io_.get_executor()};
  std::vector<Clock::time_point> sent_;
  std::vector<double> times_ms_;
  std::unique_ptr<Service> service_;  // declared last so that it is destroyed first
};

using Case = std::pair<std::size_t, std::size_t>;  // index into `systems`, number of clients

void add_row(TextTable& table, std::size_t max_faulty, const std::map<Case, Samples>& speeds) {
  for (std::size_t i = 0; i < systems.size(); ++i) {
    table.add("\t{}\t{} of {}", systems[i].name, max_faulty,
              systems[i].replicas_per_fault * max_faulty + 1);
    for (const std::size_t clients : client_counts) {
      const Samples& samples = speeds.at({i, clients});
      table.add("\t{:.0f}\t{:.1f}", summarize(samples.per_second).median,
                summarize(samples.p99_ms).median);
    }

    const Summary relative = ratio(speeds.at({i, client_counts.back()}).per_second,
                                   speeds.at({0, client_counts.back()}).per_second);
    table.add("\t{:.2f}\t{:.0f}\n", relative.median,
              summarize(speeds.at({i, client_counts.back()}).cpu_us).median);
  }
}

}  // namespace

std::string compare_agreement(const Stage7& options) {
  refuse_tmpfs(options.folder);
  const BackgroundLoad background;
  TextTable table;
  table.add(
      "Requests over TCP, with all replicas on this machine. Replicas of PBFT and HotStuff\nsign "
      "with Ed25519, and so do clients of PBFT. Raft and HotStuff flush records to the disk.\nWith "
      "100 requests in flight, many share a batch. µs is the total CPU time per "
      "request.\n\n");
  table.add("\t\t\t1 at a time\t\t100 at a time\n");
  table.add("\t\tmay fail\trequests/s\tp99 ms\trequests/s\tp99 ms\t/ raft\tµs\n");

  for (const std::size_t max_faulty : faulty_counts) {
    std::map<Case, Samples> speeds;
    for (int round = 1; round <= options.rounds; ++round) {
      for (const std::size_t clients : client_counts) {
        for (std::size_t i = 0; i < systems.size(); ++i) {
          Samples& samples = speeds[{i, clients}];
          ClosedLoop(systems[i], options, max_faulty, clients).run(options.seconds, samples);
          fmt::print(stderr, "round {} of {}: {}, {} may fail, {} at a time: {:.0f} requests/s\n",
                     round, options.rounds, systems[i].name, max_faulty, clients,
                     samples.per_second.back());
        }
      }
    }
    add_row(table, max_faulty, speeds);
  }

  table.print();
  fmt::print("\nMeanwhile, other programs kept {:.1f} of {:.0f} CPUs busy.\n", background.cpus(),
             BackgroundLoad::cpu_count());
  print_analysis_link("stage7-crdt-bft");
  return "";
}

}  // namespace octet::bench
