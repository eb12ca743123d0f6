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
#include "runtime/terminal/text_table.h"
#include "stage5-membership/api/solution.h"
#include "stage5-membership/apps/demo/replicated.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t writes = 1'000'000;
constexpr std::uint64_t interval = 10'000;
constexpr const char* protocol = "octet bench";
constexpr std::uint64_t keys = 10'000;
constexpr std::uint64_t max_in_flight = 1'000;

const raft::Config config = {.servers = {1}, .election_timeout = 10ms, .heartbeat_interval = 3ms};

/// Key-value store on a single server of the solution's Raft, which persists to and recovers from a
/// folder. Throws std::runtime_error if the server fails, and Interrupted on Ctrl-C.
class Store {
 public:
  /// Saves a snapshot after this number of writes, or never if it is 0.
  Store(const std::filesystem::path& folder, std::uint64_t snapshot_interval)
      : replica_{{}, snapshot_interval},
        runner_(io_, {.id = 1, .protocol = protocol, .listen = {}, .peers = {}},
                raft::make_server(config), std::make_unique<FileDisk>(folder, protocol)) {
    runner_.on_output = [this](const Bytes& bytes) {
      raft::AnyOutput output;
      decode(bytes, output);
      replica_.handle(output, [](const auto&...) {});
    };
    runner_.start();
  }

  /// Writes 100-byte values until `count` writes are durable, including writes from before a
  /// restart.
  void write_up_to(std::uint64_t count) {
    run_until([this] { return leads(); });
    std::uint64_t proposed = applied();
    while (applied() < count) {
      while (proposed < count && proposed < applied() + max_in_flight) {
        const auto command = std::pair(proposed++ % keys, std::string(100, 'x'));
        runner_.input(encode(raft::AnyInput(raft::Propose{encode(command)})));
      }
      const std::uint64_t before = applied();
      run_until([&] { return applied() > before; });
      if (const auto save = replica_.snapshot_if_due()) {
        runner_.input(encode(raft::AnyInput(*save)));
      }
    }
  }

  /// Runs until the state machine has recovered `count` writes.
  void recover(std::uint64_t count) {
    run_until([&] { return applied() == count; });
  }

 private:
  /// The replicated state machine.
  struct State {
    std::uint64_t writes = 0;  // number of writes so far
    std::map<std::uint64_t, std::string> values;

    std::uint64_t apply(const raft::Committed& entry) {
      std::pair<std::uint64_t, std::string> write;
      decode(entry.command, write);
      values[write.first] = std::move(write.second);
      return ++writes;
    }
    Bytes snapshot() const { return encode(*this); }
    void restore(const Bytes& snapshot) { decode(snapshot, *this); }
  };

  std::uint64_t applied() const { return replica_.machine.writes; }

  bool leads() const {
    return std::any_cast<raft::View>(runner_.node().view()).role == raft::Role::leader;
  }

  void run_until(const std::function<bool()>& condition) {
    const auto deadline = std::chrono::steady_clock::now() + 60s;
    while (!condition()) {
      stop_if_interrupted();
      if (std::chrono::steady_clock::now() > deadline) {
        throw std::runtime_error(
            "the store made no progress for 60 s; run ./lab grade 5c for details");
      }
      io_.run_one_for(100ms);
    }
  }

  raft::demo::Replicated<State> replica_;
  asio::io_context io_{1};
  tcp::Runner runner_;
};

struct Result {
  double writes_per_second = 0;
  double megabytes = 0;  // size on disk
  Summary restart;       // in seconds
};

Result measure(const Stage5& options, std::uint64_t snapshot_interval) {
  const TemporaryFolder folder(options.folder);
  Result result;

  const double time =
      seconds_of([&] { Store(folder.path(), snapshot_interval).write_up_to(writes); });
  result.writes_per_second = writes / time;
  result.megabytes =
      static_cast<double>(std::filesystem::file_size(folder.path() / "records")) / 1e6;

  std::vector<double> restarts;
  for (int round = 0; round < options.rounds; ++round) {
    restarts.push_back(
        seconds_of([&] { Store(folder.path(), snapshot_interval).recover(writes); }));
  }
  result.restart = summarize(restarts);
  return result;
}

}  // namespace

std::string measure_snapshots(const Stage5& options) {
  refuse_tmpfs(options.folder);

  fmt::print(stderr, "a million writes, without snapshots\n");
  const Result log = measure(options, /*snapshot_interval=*/0);
  fmt::print(stderr, "a million writes, with snapshots\n");
  const Result snapshots = measure(options, interval);

  TextTable table;
  table.add(
      "\nA server has executed a million writes of 100 bytes, to 10,000 keys.\n\n"
      "\t\ton disk\trestart\twrites/s\n");

  const auto add = [&](const char* what, const Result& result) {
    table.add("\t{}\t{:.1f} MB\t{:.2f} s\t{:.0f}\n", what, result.megabytes, result.restart.median,
              result.writes_per_second);
  };
  add("the whole log", log);
  add("a snapshot every 10,000 writes", snapshots);

  table.add("\t{}\t{:.0f}\t{:.0f}\t{:.2f}\n", "ratio", log.megabytes / snapshots.megabytes,
            log.restart.median / snapshots.restart.median,
            log.writes_per_second / snapshots.writes_per_second);
  table.print();
  return {};
}

}  // namespace octet::bench
