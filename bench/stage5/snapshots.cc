#include <fmt/format.h>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "bench/flushes.h"
#include "bench/interrupt.h"
#include "bench/samples.h"
#include "bench/stage5/table.h"
#include "runtime/storage/file_disk.h"
#include "runtime/tcp/runner.h"
#include "runtime/temporary_folder.h"
#include "stage5-membership/api/solution.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t writes = 1'000'000;
constexpr std::uint64_t interval = 10'000;
constexpr const char* protocol = "octet bench";
constexpr std::uint64_t keys = 10'000;
constexpr std::uint64_t max_in_flight = 1'000;

const raft::Config config = {.servers = {1}, .election_timeout = 10ms, .heartbeat_interval = 3ms};

/// A key-value store on one server of the solution's Raft. It keeps its records in a folder, and
/// finds them there when it starts again. Throws std::runtime_error when the server does not work,
/// and Interrupted.
class Store {
 public:
  /// Saves a snapshot after this number of writes, or never if it is 0.
  Store(const std::filesystem::path& folder, std::uint64_t snapshot_interval)
      : snapshot_interval_(snapshot_interval),
        runner_(io_, {.id = 1, .protocol = protocol, .listen = {}, .peers = {}},
                raft::make_server(config), std::make_unique<FileDisk>(folder, protocol)) {
    runner_.on_output = [this](const Bytes& bytes) {
      raft::AnyOutput output;
      decode(bytes, output);
      hear(output);
    };
    runner_.start();
  }

  /// Writes values of 100 bytes until there were `count` writes in all lives of the store. Returns
  /// when they are durable.
  void write_up_to(std::uint64_t count) {
    run_until([this] { return leads(); });
    std::uint64_t proposed = state_.writes;
    while (state_.writes < count) {
      while (proposed < count && proposed < state_.writes + max_in_flight) {
        const auto command = std::pair(proposed++ % keys, std::string(100, 'x'));
        runner_.input(encode(raft::AnyInput(raft::Propose{encode(command)})));
      }
      const std::uint64_t before = state_.writes;
      run_until([&] { return state_.writes > before; });
      if (snapshot_interval_ > 0 && state_.writes >= saved_ + snapshot_interval_) save_snapshot();
    }
  }

  /// Returns when the store has its state after `count` writes again.
  void recover(std::uint64_t count) {
    run_until([&] { return state_.writes == count; });
  }

 private:
  /// What the application keeps.
  struct State {
    std::uint64_t writes = 0;  // number of writes so far
    std::map<std::uint64_t, std::string> values;
  };

  void hear(const raft::AnyOutput& output) {
    if (const auto* entry = std::get_if<raft::Committed>(&output)) {
      std::pair<std::uint64_t, std::string> write;
      decode(entry->command, write);
      state_.values[write.first] = std::move(write.second);
      ++state_.writes;
      applied_ = entry->index;
    } else if (const auto* snapshot = std::get_if<raft::Install>(&output)) {
      decode(snapshot->state, state_);
      saved_ = state_.writes;
    }
  }

  void save_snapshot() {
    saved_ = state_.writes;
    runner_.input(encode(raft::AnyInput(raft::SaveSnapshot{applied_, encode(state_)})));
  }

  bool leads() const {
    return std::any_cast<raft::View>(runner_.node().view()).role == raft::Role::leader;
  }

  void run_until(const std::function<bool()>& condition) {
    const auto give_up = std::chrono::steady_clock::now() + 60s;
    while (!condition()) {
      stop_if_interrupted();
      if (std::chrono::steady_clock::now() > give_up) {
        throw std::runtime_error("the store does not work; ./lab grade 5 --part 5c says why");
      }
      io_.run_one_for(100ms);
    }
  }

  std::uint64_t snapshot_interval_;
  State state_;
  raft::Index applied_{};
  std::uint64_t saved_ = 0;  // number of writes in the latest snapshot
  asio::io_context io_{1};
  tcp::Runner runner_;
};

struct Result {
  double writes_per_second = 0;
  double megabytes = 0;  // of the records on disk
  Summary restart;       // in seconds
};

template <class Action>
double seconds(Action action) {
  const auto begin = std::chrono::steady_clock::now();
  action();
  return in_seconds(std::chrono::steady_clock::now() - begin);
}

Result measure(const Stage5& options, std::uint64_t snapshot_interval) {
  const TemporaryFolder folder(options.folder);
  Result result;
  const double time = seconds([&] { Store(folder.path(), snapshot_interval).write_up_to(writes); });
  result.writes_per_second = writes / time;
  result.megabytes =
      static_cast<double>(std::filesystem::file_size(folder.path() / "records")) / 1e6;
  std::vector<double> restarts;
  for (int round = 0; round < options.rounds; ++round) {
    restarts.push_back(seconds([&] { Store(folder.path(), snapshot_interval).recover(writes); }));
  }
  result.restart = summarise(restarts);
  return result;
}

}  // namespace

std::string measure_snapshots(const Stage5& options) {
  refuse_memory(options.folder);
  fmt::print(stderr, "a million writes, without snapshots\n");
  const Result log = measure(options, 0);
  fmt::print(stderr, "a million writes, with snapshots\n");
  const Result snapshots = measure(options, interval);
  fmt::print(
      "\nA server has executed a million writes of 100 bytes, to 10,000 keys.\n\n"
      "{:<32} {:>10} {:>10} {:>10}\n",
      "", "on disk", "restart", "writes/s");
  const auto print = [](const char* what, const Result& result) {
    fmt::print("{:<32} {:>7.1f} MB {:>8.2f} s {:>10.0f}\n", what, result.megabytes,
               result.restart.median, result.writes_per_second);
  };
  print("the whole log", log);
  print("a snapshot every 10,000 writes", snapshots);
  fmt::print("{:<32} {:>10.0f} {:>10.0f} {:>10.2f}\n", "ratio", log.megabytes / snapshots.megabytes,
             log.restart.median / snapshots.restart.median,
             log.writes_per_second / snapshots.writes_per_second);
  return {};
}

}  // namespace octet::bench
