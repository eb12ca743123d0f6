// ./lab bench runtime: measures the throughput of the simulator, the model checker and a node's
// disk.
#include <fmt/format.h>
#include <sys/resource.h>

#include <CLI/CLI.hpp>
#include <asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>

#include "bench/flushes.h"
#include "bench/program.h"
#include "bench/samples.h"
#include "runtime/sim/world.h"
#include "runtime/storage/file_disk.h"
#include "runtime/tcp/runner.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/model_checker/election_model.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

struct Ball {
  std::uint64_t bounces = 0;
};
struct Tick {};
struct Game : ProtocolDefaults {
  using Message = std::variant<Ball>;
  using Timer = std::variant<Tick>;
  using Input = std::variant<Ball>;
};

/// Forwards every ball to some player, and fires a timer every one to two seconds.
struct Player {
  using Protocol = Game;
  using Context = octet::Context<Game>;
  struct View {
    std::uint64_t seen = 0;
  };

  void start(std::span<const Protocol::Record>, Context& ctx) { ctx.set_timer(Tick{}, 1s, 2s); }
  void on(const Ball& ball, NodeId, Context& ctx) {
    ++seen;
    const auto receiver = static_cast<std::uint32_t>(1 + (ctx.id().value + seen) % players);
    ctx.send(receiver, Ball{ball.bounces + 1});
  }
  void on(const Ball& ball, Context& ctx) { ctx.send(1 + ctx.id().value % players, ball); }
  void on(const Tick&, Context& ctx) { ctx.set_timer(Tick{}, 1s, 2s); }
  View view() const { return {seen}; }
  bool operator==(const Player&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(players, seen);
  }

  std::uint32_t players = 0;
  std::uint64_t seen = 0;
};

void add_players(sim::World& world, std::uint32_t count) {
  for (std::uint32_t id = 1; id <= count; ++id) {
    world.add(id, [count] { return make_node(Player{.players = count}); });
  }
}

void measure_messages(std::uint32_t players) {
  constexpr std::uint64_t messages = 3'000'000;
  sim::World world(1);
  add_players(world, players);
  for (std::uint32_t id = 1; id <= players; ++id) world.input(id, Game::Input(Ball{id}));

  const double took = seconds_of([&] {
    while (world.delivered() < messages) world.run_for(10ms);
  });

  fmt::print("  {:>5} nodes  {:>6.2f} million messages/s  {:>4.0f} ns an event\n", players,
             static_cast<double>(world.delivered()) / took / 1e6,
             took * 1e9 / static_cast<double>(world.events()));
}

void measure_idle_nodes() {
  constexpr auto time = 30 * 24h;
  sim::World world(1);
  add_players(world, 5);
  const double took = seconds_of([&] { world.run_for(time); });
  fmt::print("  5 idle nodes that only fire timers: {:.0f} times faster than real time\n\n",
             std::chrono::duration<double>(time).count() / took);
}

void measure_simulator() {
  fmt::print("simulator on one core; each message is encoded, delivered and decoded\n");
  for (const std::uint32_t players : {5U, 10U, 50U, 100U, 500U, 1000U}) measure_messages(players);
  measure_idle_nodes();
}

double peak_bytes() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return static_cast<double>(usage.ru_maxrss) * 1024;  // ru_maxrss is in KiB
}

/// Call with increasing model sizes, because peak memory is tracked per process and can't be reset.
void measure_election(std::uint32_t crashes, std::uint32_t last_term) {
  const double before = peak_bytes();
  model_checker::Result result;
  const double took = seconds_of([&] {
    result = model_checker::explore(election::three_voters(crashes, last_term),
                                    {.max_states = 10'000'000});
  });

  const auto states = static_cast<double>(result.states);
  fmt::print(
      "  crashes {}: {:>9} states, {:>8} transitions, {:.2f} million states/s, {:.0f} bytes a "
      "state\n",
      crashes, result.states, result.transitions, states / took / 1e6,
      (peak_bytes() - before) / states);
}

void measure_model_checker() {
  fmt::print(
      "model checker on one core; all states of an election with three voters and two terms\n");
  measure_election(/*crashes=*/0, /*last_term=*/2);
  measure_election(/*crashes=*/1, /*last_term=*/2);
  fmt::print("\n");
}

constexpr std::size_t record_bytes = 100;
constexpr double measurement_s = 1;
constexpr int rounds = 5;

struct Entry {
  std::string text;
};
struct Ledger : ProtocolDefaults {
  using Input = std::variant<Entry>;
  using Output = std::variant<Entry>;
  using Record = std::variant<Entry>;
};

/// Persists each entry and acknowledges it once durable.
struct Persister {
  using Protocol = Ledger;
  struct View {};
  void start(std::span<const Protocol::Record>, Context<Ledger>&) {}
  void on(const Entry& entry, Context<Ledger>& ctx) {
    ctx.persist(entry);
    ctx.emit(Entry{});
  }
  View view() const { return {}; }
  bool operator==(const Persister&) const = default;
  template <class Archive>
  void serialize(Archive&) {}
};

/// Measures throughput in a closed loop with `concurrency` entries in flight.
double records_per_second(const TemporaryFolder& folder, int concurrency) {
  asio::io_context io(1);
  tcp::Runner runner(
      io, {.id = 1, .protocol = "ledger", .listen = net::loopback(0), .peers = {}},
      make_node(Persister()),
      std::make_unique<FileDisk>(folder.path() / std::to_string(concurrency), "ledger"));

  const Bytes entry = encode(Ledger::Input(Entry{std::string(record_bytes, 'x')}));
  int persisted = 0;
  int to_submit = concurrency;
  runner.on_output = [&](const Bytes&) {
    ++persisted;
    ++to_submit;
  };

  runner.start();
  const double took = seconds_of([&] {
    const auto start = std::chrono::steady_clock::now();
    while (std::chrono::steady_clock::now() - start <
           std::chrono::duration<double>(measurement_s)) {
      for (; to_submit > 0; --to_submit) runner.input(entry);
      io.run_one();
    }
  });
  return persisted / took;
}

/// We alternate with the baseline so that a temporarily busy disk will slow both equally.
void measure_disk() {
  const TemporaryFolder folder(std::filesystem::current_path());  // not /tmp, which may be in RAM
  fmt::print("a node's disk with {}-byte records, compared with plain write and fdatasync\n",
             record_bytes);

  for (const int concurrency : {1, 16, 256}) {
    std::vector<double> ours;
    std::vector<double> theirs;
    for (int round = 0; round < rounds; ++round) {
      theirs.push_back(flushes_per_second(folder.path(), record_bytes, measurement_s));
      ours.push_back(records_per_second(folder, concurrency));
    }
    fmt::print("  {:>3} at a time  {:>7.0f} records/s  {:>6.0f} flushes/s  ratio {:.2f}\n",
               concurrency, summarize(ours).median, summarize(theirs).median,
               ratio(ours, theirs).median);
  }
}

}  // namespace
}  // namespace octet::bench

int main(int argc, char** argv) {
  using namespace octet::bench;
  CLI::App app("Benchmark the simulator, the model checker and a node's disk.", "bench_runtime");
  return run_program(app, argc, argv, [] {
    measure_simulator();
    measure_model_checker();
    measure_disk();
    return true;
  });
}
