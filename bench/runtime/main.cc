// ./lab bench runtime: a table for the simulator, one for the model checker, and one for a node's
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

/// How long something takes, in seconds.
template <class Work>
double seconds(Work work) {
  const auto start = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

struct Ball {
  std::uint64_t bounces = 0;
};
struct Tick {};
struct Game : ProtocolDefaults {
  using Message = std::variant<Ball>;
  using Timer = std::variant<Tick>;
  using Input = std::variant<Ball>;
};

/// Passes every ball on to somebody else, and wakes about once a second.
struct Player {
  using Protocol = Game;
  using Context = octet::Context<Game>;
  struct View {
    std::uint64_t seen = 0;
  };

  void start(std::span<const Protocol::Record>, Context& ctx) { ctx.set_timer(Tick{}, 1s, 2s); }
  void on(const Ball& ball, NodeId, Context& ctx) {
    ++seen;
    ctx.send(static_cast<std::uint32_t>(1 + (ctx.id().value + seen) % players),
             Ball{ball.bounces + 1});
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
  const double took = seconds([&] {
    while (world.delivered() < messages) world.run_for(10ms);
  });
  fmt::print("  {:>5} nodes  {:>6.2f} million messages/s  {:>4.0f} ns an event\n", players,
             static_cast<double>(world.delivered()) / took / 1e6,
             took * 1e9 / static_cast<double>(world.events()));
}

void measure_idleness() {
  constexpr auto time = 30 * 24h;
  sim::World world(1);
  add_players(world, 5);
  const double took = seconds([&] { world.run_for(time); });
  fmt::print("  5 idle nodes, a timer a second each: {:.0f} times real time\n\n",
             std::chrono::duration<double>(time).count() / took);
}

void measure_simulator() {
  fmt::print("simulator, one core; a message is encoded, carried and decoded\n");
  for (const std::uint32_t players : {5U, 10U, 50U, 100U, 500U, 1000U}) measure_messages(players);
  measure_idleness();
}

double peak_bytes() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return static_cast<double>(usage.ru_maxrss) * 1024;
}

/// Sizes have to ascend, since the peak is the process's.
void measure_election(std::uint32_t crashes, std::uint32_t last_term) {
  const double before = peak_bytes();
  model_checker::Result result;
  const double took = seconds([&] {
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

void measure_search() {
  fmt::print("model checker, one core; an election of three voters in two terms, to its end\n");
  measure_election(0, 2);
  measure_election(1, 2);
  fmt::print("\n");
}

constexpr std::size_t record_bytes = 100;
constexpr double long_enough = 1;  // seconds
constexpr int rounds = 5;

struct Note {
  std::string text;
};
struct Ledger : ProtocolDefaults {
  using Input = std::variant<Note>;
  using Output = std::variant<Note>;
  using Record = std::variant<Note>;
};

/// Says that a note is kept when it is on the disk.
struct Persister {
  using Protocol = Ledger;
  struct View {};
  void start(std::span<const Protocol::Record>, Context<Ledger>&) {}
  void on(const Note& note, Context<Ledger>& ctx) {
    ctx.persist(note);
    ctx.emit(Note{});
  }
  View view() const { return {}; }
  bool operator==(const Persister&) const = default;
  template <class Archive>
  void serialize(Archive&) {}
};

/// A node that is given the next note as soon as one is kept, so many at a time.
double notes_per_second(const TemporaryFolder& folder, int at_a_time) {
  asio::io_context io(1);
  tcp::Runner runner(
      io,
      {.id = 1, .protocol = "ledger", .listen = {asio::ip::address_v4::loopback(), 0}, .peers = {}},
      make_node(Persister()),
      std::make_unique<FileDisk>(folder.path() / std::to_string(at_a_time), "ledger"));
  const Bytes note = encode(Ledger::Input(Note{std::string(record_bytes, 'x')}));
  int kept = 0;
  int to_give = at_a_time;
  runner.on_output = [&](const Bytes&) {
    ++kept;
    ++to_give;
  };
  runner.start();
  const double took = seconds([&] {
    const auto start = std::chrono::steady_clock::now();
    while (std::chrono::steady_clock::now() - start < std::chrono::duration<double>(long_enough)) {
      for (; to_give > 0; --to_give) runner.input(note);
      io.run_one();
    }
  });
  return kept / took;
}

/// Rounds alternate, so that a disk that is busy for a while slows both.
void measure_disk() {
  const TemporaryFolder folder(std::filesystem::current_path());  // /tmp may be no disk
  fmt::print("a node's disk, records of {} bytes, beside plain write and fdatasync\n",
             record_bytes);
  for (const int at_a_time : {1, 16, 256}) {
    std::vector<double> ours;
    std::vector<double> theirs;
    for (int round = 0; round < rounds; ++round) {
      theirs.push_back(flushes_per_second(folder.path(), record_bytes, long_enough));
      ours.push_back(notes_per_second(folder, at_a_time));
    }
    fmt::print("  {:>3} at a time  {:>7.0f} records/s  {:>6.0f} flushes/s  ratio {:.2f}\n",
               at_a_time, summarise(ours).median, summarise(theirs).median,
               ratio(ours, theirs).median);
  }
}

}  // namespace
}  // namespace octet::bench

int main(int argc, char** argv) {
  using namespace octet::bench;
  CLI::App app("The simulator, the model checker and a node's disk.", "bench_runtime");
  return run_program(app, argc, argv, [] {
    measure_simulator();
    measure_search();
    measure_disk();
    return true;
  });
}
