// Shows how each of the four protocols handles the same failure: the leader crashes after
// replicating a command to only one follower, and the other follower times out first.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <fstream>

#include "runtime/minimize/minimize.h"
#include "runtime/support/exit_status.h"
#include "runtime/support/run_main.h"
#include "runtime/trace/excerpt.h"
#include "runtime/trace/json_lines.h"
#include "runtime/trace/text.h"
#include "stage4-raft/apps/demo/logs.h"

namespace octet::consensus::demo {
namespace {

using namespace std::chrono_literals;
using Kind = trace::Event::Kind;

constexpr Duration latency = 5ms;
constexpr Duration recovery_timeout = 10s;         // many election timeouts
constexpr std::int64_t half_speed_ppm = -500'000;  // clock skew, in parts per million
const Input command = Propose{"x"};

/// Returns the server with the next id, wrapping around after the last.
NodeId server_after(NodeId id) {
  return three_servers[id.value % three_servers.size()];
}

void play(sim::World& world, Algorithm algorithm) {
  add_servers(world, algorithm);
  const NodeId leader = find_leader(world);
  const NodeId behind = server_after(leader);
  const NodeId ahead = server_after(behind);

  // A slow clock at `ahead` ensures that `behind` times out first.
  world.skew_clock(ahead, half_speed_ppm);
  world.run_for(1s);

  // The leader dies while its command is on the way to `ahead` alone.
  world.drop([=](const sim::Envelope& sent) { return sent.from == leader && sent.to == behind; });
  world.input(leader, command);
  world.run_for(1ms);
  world.crash(leader);

  // Stop at the survivors' next output. If there is none, the trace is still worth showing.
  const auto output_count = [&] {
    return world.outputs<Output>(ahead).size() + world.outputs<Output>(behind).size();
  };
  const std::size_t before = output_count();
  world.run_until([&] { return output_count() > before; }, recovery_timeout);
}

/// Returns the number of the last input event, counting from 1 as traces do.
std::uint64_t last_input(const trace::Trace& run) {
  std::uint64_t number = run.events.size();
  while (number > 0 && run.events[number - 1].kind != Kind::input) --number;
  return number;
}

/// Plays the scenario and returns what happens from the proposal of `command` onward.
trace::Trace record(const std::string& protocol) {
  const sim::WorldOptions fixed_latency = {
      .network = {.min_latency = latency, .max_latency = latency}};
  const auto scenario = [&](sim::World& world) { play(world, algorithms.at(protocol)); };
  trace::Trace whole = traced({.seed = 3, .options = fixed_latency, .play = scenario}, sim::Plan());
  whole.title = protocol + ": the leader dies in the middle of a command";
  return excerpt(whole, last_input(whole));
}

void run(const std::string& protocol, const std::string& file) {
  const trace::Trace trace = record(protocol);
  for (const trace::Event& event : trace.events) {
    fmt::print("{}  {}: {}\n", trace::time_text(event.at), trace::actor_of(event),
               trace::to_sentence(event));
  }

  if (file.empty()) return;
  std::ofstream out(file);
  write_json_lines(out, trace);
  if (!out.flush()) throw std::runtime_error("cannot write " + file);
  fmt::print("look: ./lab view {}\n", file);
}

}  // namespace
}  // namespace octet::consensus::demo

int main(int argc, char** argv) {
  using namespace octet::consensus::demo;
  CLI::App app("Show what happens when the leader crashes while replicating a command.");
  std::string protocol = "raft";
  std::string file;
  app.add_option("--protocol", protocol, "Consensus protocol; default: raft")
      ->check(CLI::IsMember(algorithms));
  app.add_option("--trace", file, "Write the run to this file, for ./lab view");
  app.footer("Example: ./lab run 4 leader_dies -- --protocol zab --trace zab.jsonl");

  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  try {
    run(protocol, file);
  } catch (const std::exception& error) {
    fmt::print(stderr, "{}: {}\n", protocol, error.what());
    return octet::exit_status::after(error);
  }
}
