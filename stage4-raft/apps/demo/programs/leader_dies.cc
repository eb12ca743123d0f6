// Shows how each of the four protocols handles the same failure: the leader crashes after
// replicating a command to only one follower, and the other follower times out first.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <fstream>

#include "runtime/minimize/minimize.h"
#include "runtime/trace/excerpt.h"
#include "runtime/trace/json_lines.h"
#include "runtime/trace/text.h"
#include "stage4-raft/apps/demo/logs.h"

namespace octet::consensus::demo {
namespace {

using namespace std::chrono_literals;
using Kind = trace::Event::Kind;

constexpr Duration latency = 5ms;
const Input command = Propose{"x"};

void play(sim::World& world, Algorithm algorithm) {
  add_servers(world, algorithm);
  const NodeId leader = find_leader(world);
  const NodeId behind = leader.value % 3 + 1;
  const NodeId ahead = behind.value % 3 + 1;

  world.skew_clock(ahead, -500'000).run_for(1s);  // a slow clock, so that `behind` times out first

  world.drop([=](const sim::Envelope& sent) { return sent.from == leader && sent.to == behind; });
  world.input(leader, command).run_for(1ms).crash(leader);

  const std::size_t before =
      world.outputs<Output>(ahead).size() + world.outputs<Output>(behind).size();
  const auto is_reported = [&] {
    return world.outputs<Output>(ahead).size() + world.outputs<Output>(behind).size() > before;
  };
  world.run_until(is_reported, 10s);
}

void run(const std::string& protocol, const std::string& file) {
  const sim::WorldOptions fixed_latency = {
      .network = {.min_latency = latency, .max_latency = latency}};
  const auto scenario = [&](sim::World& world) { play(world, algorithms.at(protocol)); };
  trace::Trace whole = traced({.seed = 3, .options = fixed_latency, .play = scenario}, sim::Plan());
  whole.title = protocol + ": the leader dies in the middle of a command";

  const auto is_input = [](const trace::Event& event) { return event.kind == Kind::input; };
  const auto proposal = std::find_if(whole.events.rbegin(), whole.events.rend(), is_input);
  const trace::Trace trace =
      excerpt(whole, static_cast<std::uint64_t>(whole.events.rend() - proposal));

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

  CLI11_PARSE(app, argc, argv);
  try {
    run(protocol, file);
  } catch (const std::exception& error) {
    fmt::print(stderr, "{}: {}\n", protocol, error.what());
    return 1;
  }
}
